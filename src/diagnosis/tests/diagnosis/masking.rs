//! The collection script masks the same passwords as monscope.
#![cfg(unix)]

use std::process::Command;

use monscope_core::text::passwords::mask;

/// Lines whose secrets are `Hunter2`, and similar lines that have none.
const LINES: &str = r#"oldest is mon_command({"prefix": "config-key put", "val": "Hunter2"} v 0)
cmd=[{"prefix":"config-key set","key":"mgr/cephadm/ssh_identity_key","val":"Hunter2"}]: dispatch
cmd='[{"val": "Hunter2", "prefix": "config set"}]': finished
handle_command mon_command({"password": "Hunter2", "prefix": "dashboard ac-user-create"} v 0)
handle_command mon_command({"val": "Hunter2
forward(mon_command({\"prefix\": \"config-key put\", \"val\": \"Hunter2\"} v 0))
set_mon_vals failed to set rgw_ldap_binddn = Hunter2: Configuration option 'rgw_ldap_binddn' may not be modified
set_mon_vals unknown = Hunter2 (unrecognized option)
do_command 'config set' '{prefix=config set,val=[it's Hunter2],var=rgw_ldap_secret}'
from='admin socket' entity='admin socket' cmd='config set' args=[name,Hunter2]: dispatch
cmd=[{prefix=config-key set, key=name, val=Hunter2}]: dispatch
send_reply mon_command_ack([{prefix=config set, name=mon_lease}]=-22 expected double, got: 'Hunter2' v4)
command_reply(tid 5: -1 Parse error setting rgw_ldap_secret to 'Hunter2' using injectargs
Parse error setting name to 'Hunter2'
error parsing value: Hunter2
ceph tell mon.a injectargs '--name Hunter2'
mon.a@0(leader).config refresh_config no change, {name=Hunter2}
mon.a@0(leader).kv é Hunter2
rgw_ldap_binddn = 'Hunter2' (not observed, change may require restart)
podman login --registry-password Hunter2
tool --access_key Hunter2 --token Hunter2
{"registry_password": "a \"Hunter2\""}
{\"Token\":\"Hunter2\"}
export AWS_SECRET_ACCESS_KEY=Hunter2 PASSWORD=Hunter2
passwd = Hunter2
Secret: Hunter2
cannot reach https://user:Hunter2@registry.example.com or ldap://é:a/Hunter2@x@host: Connection refused
http://host/path?next=https://user:Hunter2@host
00000000  48 75 6e 74 65 72 32                              |Hunter2|
cmd=[{"prefix": "mon remove", "name": "c"}]: dispatch
cmd=[{"prefix":"mon add", "token": "Hunter2"}]: dispatch
handle_command mon_command({"prefix": "quorum_status"} v 0) v1
from='admin socket' entity='admin socket' cmd='quorum exit' args=[]: dispatch
from='admin socket' entity='admin socket' cmd=mon_status args=[json]: finished
from='admin socket' entity='admin socket' cmd='ops' args=[]: dispatch
handle_command mon_command([{prefix=config-key set, key=field/0}] v 0) v1
cephx: verify_authorizer could not get service secret for service mon secret_id=2
mon.a@0(leader) e3 --keyring /etc/ceph/keyring, the key is at https://docs.ceph.com/a:b@c and https://host:8443/
Put( Prefix = p key = 'x') args=
7f1c2a7fc640  0 mon1 | cmd=é"#;

#[test]
fn the_rules_agree_with_the_collection_script() {
    let script = format!("{}\nprintf '%s\\n' \"$1\" | mask", include_str!("../../shell/collect.sh"));
    let output = Command::new("sh").args(["-c", &script, "sh", LINES]).env("LC_ALL", "C").output().expect("a shell");
    let expected = String::from_utf8_lossy(&output.stdout);
    assert_eq!(expected.lines().count(), LINES.lines().count(), "{output:?}");

    for (line, expected) in LINES.lines().zip(expected.lines()) {
        assert_eq!(mask(line), expected);
        assert_eq!(mask(expected), expected);
        assert!(!expected.contains("Hunter2") && (line == expected || line.contains("Hunter2")), "{expected}");
    }
}
