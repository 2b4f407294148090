//! Text for a run reconstructed from real monitor logs.

monscope_core::phrases! {
    RecordedLine = "1 line",
    RecordedLines = "{count} lines",
    RecordedAll = "All monitors",
    RecordedTime = "Time in the logs",
    RecordedMarks = "Source of information",
    RecordedChip = "recorded",
    RecordedPosition = "{clock}. {verdict}",
    RecordedEvents = "Events in the logs",
    RecordedNoEvents = "The logs show no elections or faults here.",
    RecordedOnly = "Showing only events for mon.{mon}",
    RecordedCause = "Cause: {what}",
    RecordedSection = "looping from {from} to {to}",
    RecordedControls = "Time controls",
}
