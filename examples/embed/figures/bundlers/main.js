import "monscope/figure";
