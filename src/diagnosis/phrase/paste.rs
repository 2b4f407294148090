//! Messages about files that are not text, and a note on the imported leader.

monscope_core::phrases! {
    // Files that are not text.
    GivenPicture = "this is an image, not text",
    GivenPacked = "this is an archive or a compressed file, which you must extract first",
    GivenDocument = "this is a formatted document, such as a Word or Excel file, so you must copy its contents as \
        plain text",
    GivenPdf = "this is a PDF file, which is not supported; copy its text and paste that instead",
    GivenMonmap = "this is a binary monmap, which you must convert to text with `monmaptool --print`",
    GivenBinary = "this is a binary file, not text",

    // Notes on assumptions and ignored input. These are complete sentences.
    GivenLed = "In your cluster, {led} won the election because of the connection scores, which are not included in \
        the input. In the simulation, the leader is {leads}.",
}
