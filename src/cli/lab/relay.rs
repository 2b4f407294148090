//! A TCP relay between the monitors, which can cut any link without root.
//!
//! Each monitor has its own loopback address, so a connection's source address identifies the sender. The monmap points
//! to the relay's port on that address, and the relay forwards to the monitor's real port. While a link is cut, the
//! relay holds back its data.

use std::collections::BTreeSet;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use monscope_core::mon::MonId;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::runtime::{Builder, Runtime};
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

const ANY_PORT: u16 = 0;
const BUFFER_BYTES: usize = 64 << 10;
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// An unordered pair of monitors.
type Link = BTreeSet<MonId>;

#[derive(Clone, Copy)]
pub(super) struct Endpoint {
    pub(crate) mon: MonId,
    /// The address in the monmap, where the relay accepts connections for this monitor.
    pub(crate) public_addr: SocketAddr,
    /// The address that the monitor binds, and that the relay forwards to.
    pub(crate) bind_addr: SocketAddr,
}

pub(super) struct Relay {
    /// The monitors' endpoints, in rank order.
    pub(crate) endpoints: Vec<Endpoint>,
    cut_links: watch::Sender<BTreeSet<Link>>,
    /// Sockets that are bound but not listening, so that no other program is given a monitor's ports while it is down.
    _reserved_ports: Vec<TcpSocket>,
    _runtime: Runtime,
}

impl Relay {
    /// Starts the relay. Gives the monitors the same public port and ascending IP addresses, so that their ranks are
    /// preserved if Ceph sorts them by address.
    pub(crate) fn start(mons_by_rank: &[MonId]) -> io::Result<Self> {
        let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
        let [second_octet, third_octet, ..] = getrandom::u32().map_err(io::Error::other)?.to_le_bytes();

        let mut endpoints: Vec<Endpoint> = Vec::new();
        let mut reserved_ports = Vec::new();
        for (last_octet, &mon) in (11..).zip(mons_by_rank) {
            let ip = Ipv4Addr::new(127, second_octet.max(1), third_octet, last_octet);
            let public_port = endpoints.first().map_or(ANY_PORT, |first| first.public_addr.port());
            let public_socket = reserve_port((ip, public_port).into())?;
            let bind_socket = reserve_port((ip, ANY_PORT).into())?;
            endpoints.push(Endpoint {
                mon,
                public_addr: public_socket.local_addr()?,
                bind_addr: bind_socket.local_addr()?,
            });
            reserved_ports.extend([public_socket, bind_socket]);
        }

        let cut_links = watch::Sender::new(BTreeSet::new());
        for target in &endpoints {
            runtime.spawn(serve(*target, endpoints.clone(), cut_links.subscribe()));
        }
        Ok(Self { endpoints, cut_links, _reserved_ports: reserved_ports, _runtime: runtime })
    }

    /// Cuts or heals a link, and returns whether its state changed.
    pub(crate) fn set_cut(&self, a: MonId, b: MonId, is_cut: bool) -> bool {
        let link = Link::from([a, b]);
        self.cut_links
            .send_if_modified(|cut_links| if is_cut { cut_links.insert(link) } else { cut_links.remove(&link) })
    }
}

/// Blocks a connection's traffic while its link is cut.
#[derive(Clone)]
struct LinkGate {
    link: Link,
    cut_links: watch::Receiver<BTreeSet<Link>>,
}

impl LinkGate {
    async fn wait_until_open(&mut self) -> io::Result<()> {
        self.cut_links.wait_for(|cut_links| !cut_links.contains(&self.link)).await.map_err(io::Error::other)?;
        Ok(())
    }
}

/// Binds `address` without listening. Fails if another socket is listening there, but lets one do so later.
fn reserve_port(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = TcpSocket::new_v4()?;
    socket.set_reuseaddr(true)?;
    socket.bind(address)?;
    Ok(socket)
}

/// Binding a monitor's port fails while the monitor is listening on it.
fn is_listening(monitor: Endpoint) -> bool {
    reserve_port(monitor.bind_addr).is_err()
}

/// Relays connections to `target`, listening only while that monitor listens.
///
/// Connections to a stopped monitor must be refused. Ceph counts one that is accepted and then closed as two attempts,
/// and so would take longer to reconnect after a restart.
async fn serve(target: Endpoint, endpoints: Vec<Endpoint>, cut_links: watch::Receiver<BTreeSet<Link>>) {
    loop {
        if is_listening(target) {
            // Ignore errors and retry, because they are temporary (such as running out of file descriptors).
            let _ = accept_connections(target, &endpoints, &cut_links).await;
        }
        sleep(POLL_INTERVAL).await;
    }
}

async fn accept_connections(
    target: Endpoint,
    endpoints: &[Endpoint],
    cut_links: &watch::Receiver<BTreeSet<Link>>,
) -> io::Result<()> {
    let listener = TcpListener::bind(target.public_addr).await?;
    while is_listening(target) {
        let Ok(accept_result) = timeout(POLL_INTERVAL, listener.accept()).await else { continue };
        let (client, client_addr) = accept_result?;
        if let Some(source) = endpoints.iter().find(|endpoint| endpoint.public_addr.ip() == client_addr.ip()) {
            let gate = LinkGate { link: Link::from([source.mon, target.mon]), cut_links: cut_links.clone() };
            // Ignore the task's result: an error closes the connection, which the monitors detect by themselves.
            tokio::spawn(relay_connection(client, target.bind_addr, gate));
        }
    }
    Ok(())
}

async fn relay_connection(mut client: TcpStream, target: SocketAddr, mut gate: LinkGate) -> io::Result<()> {
    // Read while the link is cut, to notice when Ceph abandons the connection attempt after 10 s. Otherwise attempts
    // would pile up during a long cut.
    let mut pending_data = Vec::new();
    loop {
        tokio::select! {
            biased;
            opened = gate.wait_until_open() => break opened?,
            read = client.read_buf(&mut pending_data), if pending_data.len() < BUFFER_BYTES => if read? == 0 {
                return Ok(());
            },
        }
    }

    let mut server = TcpStream::connect(target).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    server.write_all(&pending_data).await?;

    let (from_client, to_client) = client.split();
    let (from_server, to_server) = server.split();
    tokio::try_join!(forward(from_client, to_server, gate.clone()), forward(from_server, to_client, gate))?;
    Ok(())
}

async fn forward(
    mut reader: impl AsyncRead + Unpin,
    mut writer: impl AsyncWrite + Unpin,
    mut gate: LinkGate,
) -> io::Result<()> {
    let mut buffer = vec![0; BUFFER_BYTES];
    loop {
        // Hold back end-of-file and errors as well as data while the link is cut.
        let read_result = reader.read(&mut buffer).await;
        gate.wait_until_open().await?;
        match read_result? {
            0 => return writer.shutdown().await,
            bytes_read => writer.write_all(&buffer[..bytes_read]).await?,
        }
    }
}
