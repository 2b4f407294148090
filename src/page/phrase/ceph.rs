//! Labels for simulated Ceph output.

monscope_core::phrases! {
    // The output of a simulated monitor.
    CephCopy = "Copy",
    CephCopied = "Copied",
    CephNobody = "{mon} is not running, so it cannot respond.",
    CephNote = "Timestamps and release feature bits are omitted because the simulator does not model them.",
    CephCommand = "Command",
}
