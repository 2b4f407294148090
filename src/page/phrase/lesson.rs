//! Text for stories, lessons and the course.

monscope_core::phrases! {
    LessonAll = "All lessons",
    LessonPlace = "Lesson {n} of {all}",
    LessonNext = "Next: {title}",
    LessonTakeaway = "Key point",
    LessonReplay = "Replay",
    LessonExplore = "Explore from here",
    LessonHideTools = "Hide the tools",
    NextItem = "Next: {title}",
    StoryAlso = "Related: {title}",
    StoryRestart = "Back to the first step",
    // Questions.
    QuestionPickMonitor = "Click a monitor here or in the diagram.",
    QuestionNoPenalty = "There is no penalty for a wrong guess.",
    QuestionSkip = "Just show me",
    QuestionReveal = "Reveal",
    QuestionHidden = "Hidden until you answer",
    QuestionAnswered = "You answered: {answer}. Now watch what happens.",
    VerdictOthers = "Why not the other answers?",
    // Tasks.
    TaskList = "Try it yourself",
    TaskStart = "Start",
    TaskHelp = "Use the tools, or click a monitor or a link. The simulation stops when the task is solved.",
    TaskHint = "Hint",
    TaskSolved = "Solved.",
    TaskRetry = "Try again",
    TaskLeave = "Back to the lesson",
    // The list of lessons.
    CourseLoading = "Loading…",
    CourseFailed = "Could not load a course file: {error}",
    CourseStored = "Your progress is stored only in this browser.",
    CourseForget = "Reset my progress",
    CourseForgetQuestion = "Reset your scores and finished lessons? You cannot undo this.",
}
