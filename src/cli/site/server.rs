//! Accepts HTTP connections and closes idle ones.

use std::convert::Infallible;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;

use super::routes::Routes;

const IDLE_TIMEOUT: Duration = Duration::from_secs(10);
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);

/// Serves HTTP requests until the process ends. Returns only if the server cannot start.
pub(super) fn serve(listener: std::net::TcpListener, routes: Routes) -> io::Result<Infallible> {
    listener.set_nonblocking(true)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(accept_connections(listener, Arc::new(routes)))
}

async fn accept_connections(listener: std::net::TcpListener, routes: Arc<Routes>) -> io::Result<Infallible> {
    let listener = TcpListener::from_std(listener)?;
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                tokio::spawn(serve_connection(stream, Arc::clone(&routes), IDLE_TIMEOUT));
            }
            // Sleep to avoid a busy loop: `accept` keeps failing while the process is out of file descriptors.
            Err(_) => tokio::time::sleep(ACCEPT_RETRY_DELAY).await,
        }
    }
}

async fn serve_connection(stream: impl AsyncRead + AsyncWrite + Unpin, routes: Arc<Routes>, idle_timeout: Duration) {
    let routes = &routes;
    let service = service_fn(|request| async move { Ok::<_, Infallible>(routes.respond(&request).await) });
    let mut builder = http1::Builder::new();
    builder.timer(TokioTimer::new()).header_read_timeout(idle_timeout).half_close(true);
    // Ignore errors, because timeouts and client disconnects are routine.
    let _ = builder.serve_connection(TokioIo::new(stream), service).await;
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;

    #[test]
    fn the_path_is_percent_decoded_exactly_once() -> io::Result<()> {
        let site_files = &[("a b/集群 100%+#1.txt", b"odd".as_slice()), ("%41", b"percent"), ("A", b"letter")];
        let routes =
            Arc::new(Routes { site_files: site_files.to_vec().leak(), token: "token".into(), user_files: Vec::new() });
        tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
            for (path, expected_body) in [
                ("/a%20b/%E9%9B%86%E7%BE%A4%20100%25+%231.txt", "odd"),
                ("/a%20b/%e9%9b%86%e7%be%a4%20100%25%2B%231.txt", "odd"),
                ("/a+b/%E9%9B%86%E7%BE%A4%20100%25+%231.txt", "not found\n"),
                ("/%2541", "percent"),
                ("/%41", "letter"),
                ("/%ff%00%", "not found\n"),
            ] {
                let (mut client, server) = tokio::io::duplex(4096);
                client.write_all(format!("GET {path} HTTP/1.0\r\nHost: localhost\r\n\r\n").as_bytes()).await?;
                serve_connection(server, Arc::clone(&routes), IDLE_TIMEOUT).await;
                let mut response = String::new();
                client.read_to_string(&mut response).await?;
                assert!(response.ends_with(expected_body), "{path}: {response}");
            }
            Ok(())
        })
    }

    #[test]
    fn idle_connections_are_closed_before_during_and_after_a_request() -> io::Result<()> {
        let routes =
            Arc::new(Routes { site_files: &[("index.html", b"page")], token: "token".into(), user_files: Vec::new() });
        tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
            for request in ["", "GET / HT", "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"] {
                let (mut client, server) = tokio::io::duplex(4096);
                client.write_all(request.as_bytes()).await?;
                // The client stays connected, so only the idle timeout can close the connection.
                serve_connection(server, Arc::clone(&routes), Duration::from_millis(1)).await;
                let mut response = String::new();
                client.read_to_string(&mut response).await?;
                assert_eq!(response.ends_with("page"), request.ends_with('\n'), "{response}");
            }
            Ok(())
        })
    }
}
