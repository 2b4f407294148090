//! Text that appears only where an election rule can be, or is, turned off.

monscope_core::phrases! {
    SetLuminousOnly = "Luminous only",
    SetRulesRestored = "All election rules are on again, because only Luminous can turn them off.",
    CompareRule = "Election rule",
    CompareRuleName = "Rule",
    CodeWhyRule = "Why this rule?",
    ReferenceDescribesCeph = "The guide and the reference below describe Ceph, with every rule on.",
}
