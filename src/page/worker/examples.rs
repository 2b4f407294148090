//! One example for each symptom: the output of real monitors, copied from `tests/diagnosis/faults`.

use monscope_view::page_url::Symptom;

macro_rules! files {
    ($folder:literal: $($name:literal)+) => {
        &[$(($name, include_bytes!(concat!("examples/", $folder, "/", $name, ".gz")))),+]
    };
}

/// Returns the name and compressed contents of each file in the example for `symptom`.
pub(crate) const fn files(symptom: Symptom) -> &'static [(&'static str, &'static [u8])] {
    match symptom {
        Symptom::StatusHangs => files!("no-quorum": "mon_status.a.txt" "mon_status.b.txt" "mon_status.c.txt"),
        Symptom::MonitorOut => files!("monitor-out": "ceph-s.txt" "ceph-mon.c.log"),
        Symptom::RepeatedElections => files!("elections": "ceph-mon.a.log" "ceph-mon.b.log" "ceph-mon.c.log"),
    }
}
