//! Text that appears only where an election rule can be, or is, turned off.

crate::phrases! {
    RuleName = "“{rule}”",
    RuleOffNotice = "{=fault}Not Ceph{/}: the rule {rules} is off.",
    RulesOffNotice = "{=fault}Not Ceph{/}: the rules {rules} are off.",
    RuleNeedsLuminous = "the rule `{rule}` can be turned off only in Luminous, but `edition modern` or an election \
        strategy selects a later release",
    DocRule = "an election rule",
    DocRuleState = "the state of a rule",
    DocOnOrOff = "`on` or `off`",

    SweepSeveralLeaders = "{n} of {runs} runs end with more than one working leader. They count as unrecovered.",
    LearnRules = "Why these rules?",
}
