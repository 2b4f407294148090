# `make run`, `make serve` and `make test` install what is missing first.
.DEFAULT_GOAL := help
.NOTPARALLEL:
.PHONY: help run serve test setup build dist release try examples fmt lint doc test-core test-long test-wasm \
	test-api test-sphinx test-released test-page test-page-long test-browsers test-ceph examples-all branches bench \
	test-released-rust test-exhaustive bench-page bench-smoke shots book figures links clean

# Puts the pinned tools on the PATH. Every recipe that needs them starts with this.
env := . .ci/env &&
# The files to lint. `tests/e2e/tsconfig.json` lists the files to type-check.
scripts := www .ci benches examples/embed tests/e2e tests/released/run tests/released/rust
python := www/sphinx/sphinx_monscope examples/embed/sphinx tests/sphinx tests/ceph
wasm := --package monscope-page --target wasm32-unknown-unknown --features web
native_benches := --bench core --bench calls --bench logs --bench sweep
# Unlike the profile test-fast, this reuses the dependencies that `cargo test` has built.
optimised_tests := $(patsubst %,--config profile.dev.package.%.opt-level=2,monscope-page monscope-test-support)

# The end-to-end tests that catch the most bugs. `make test-page-long` runs the rest.
quick_page := $(patsubst %,./%.test.mjs,address cluster compare editor figure keyboard layout lesson navigation \
	page story troubleshoot weight why)
long_page = $(filter-out $(quick_page),$(patsubst tests/e2e/%,./%,$(wildcard tests/e2e/*.test.mjs)))
page_tests = cd tests/e2e && node --test --test-concurrency=2 --test-reporter=spec

help: ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/make \1	\2/p' Makefile | expand -t 18

run: ## install missing tools, build the page and open it in the browser
	@.ci/setup run
	$(env) cargo run --locked --package monscope --profile quick --features quick-page

serve: ## install missing tools, then serve the page with live reload at http://127.0.0.1:8080/
	@.ci/setup serve
	@echo 'The page will be at http://127.0.0.1:8080/ once it is built; Ctrl-C ends it.'
	@$(env) trunk serve

test: setup lint links doc test-api test-core test-wasm build test-page
test: ## install missing tools, run linters and fast tests
	@echo 'All tests passed.'

test-long: setup examples book release try test-sphinx test-released test-page-long test-browsers bench-smoke
test-long: test-exhaustive ## run the slow tests: released versions, other browsers, exhaustive checks

test-exhaustive:
	$(env) cargo test --locked --lib -- --ignored
	$(env) cargo test --locked $(optimised_tests) --test core -- --ignored --skip find_a_branch

setup: ## install the tools that the tests need
	@.ci/setup test

build: ## build the page into dist/
	$(env) trunk build --release --locked

dist: build tests/e2e/node_modules/.complete ## build the files for embedding monscope in other sites
	.ci/dist

book: dist ## build docs/ as an mdBook into target/book, and check its links
	.ci/book/build
	.ci/links book

figures: ## redraw the images in docs/primer, docs/election and docs/experiments
	$(env) UPDATE=1 cargo test --locked --package monscope-cli --test cli ::the_figures

links: ## check the links and anchors of the Markdown files
	.ci/links markdown

release: dist book ## build all release files into one folder, with checksums
	.ci/release

try: ## install and test the packages from `make release` in an empty folder
	.ci/try

test-sphinx: ## test the Sphinx extension; needs `make examples`
	$(env) PYTHONPATH=target/embed/python "$$SPHINX_PYTHON" -m unittest discover -s tests/sphinx

examples: dist ## build the example sites in examples/embed
	.ci/examples

examples-all: dist ## also build the slow examples: Jupyter, Docusaurus, Starlight and Hugo
	.ci/examples all

fmt: ## format the Rust code
	$(env) cargo fmt --all

lint: tests/e2e/node_modules/.complete ## check formatting, lints and types in Rust, JavaScript and Python
	$(env) cargo fmt --all --check
	$(env) cargo clippy --locked --all-targets -- -D warnings
	$(env) cargo clippy --locked --all-targets --no-default-features -- -D warnings
	$(env) cargo clippy --locked $(wasm) --lib --bins --test web -- -D warnings
	$(env) node tests/e2e/node_modules/eslint/bin/eslint.js --config tests/e2e/eslint.config.mjs \
		--no-error-on-unmatched-pattern $(scripts)
	$(env) node tests/e2e/node_modules/typescript/bin/tsc --project tests/e2e
	$(env) "$$SPHINX_PYTHON" -m ruff check --quiet --cache-dir target/ruff --line-length 120 --target-version py39 \
		--select E,F,W,I,N,B,C4,PTH,RET,RUF,SIM,UP $(python)
	$(env) MYPYPATH=www/sphinx "$$SPHINX_PYTHON" -m mypy --strict --no-error-summary --cache-dir target/mypy $(python)

doc: ## build the Rust API documentation; warnings are errors
	$(env) RUSTDOCFLAGS='-D warnings' cargo doc --locked --package monscope-core --no-deps --lib $(wasm)

test-api: ## check that no released Rust path is gone
	$(env) node --test --test-reporter=spec tests/released/rust/paths.test.mjs

test-core: ## run the native tests: core, conformance and repository checks
	$(env) cargo test --locked

test-wasm: ## run the wasm tests in headless Chromium
	$(env) cargo test --locked $(wasm) --test web

test-released: test-released-rust
test-released: tests/e2e/node_modules/.complete ## test compatibility with released versions; needs `make examples`
	$(env) node tests/released/run/main.mjs tests/released/data/*

test-released-rust:
	$(env) node tests/released/rust/run.mjs

test-page: tests/e2e/node_modules/.complete ## run the fast end-to-end tests in Chromium; needs `make build`
	$(env) $(page_tests) $(quick_page)

test-page-long: tests/e2e/node_modules/.complete ## run the remaining end-to-end tests; needs `make examples book`
	$(env) $(page_tests) $(long_page)

test-browsers: tests/e2e/node_modules/.complete ## test the page in Chromium, Firefox and WebKit; needs `make build`
	$(env) cd tests/e2e && node --test --test-reporter=spec browsers/*.test.mjs

test-ceph: ## test the lab, diagnosis and guides on real monitors (SUITE=forky: the lab on that Ceph); needs sudo
	@.ci/setup ceph
	$(env) cargo build --locked -p monscope --no-default-features
	$(if $(SUITE),ceph=$$(tests/ceph/fetch "$(SUITE)") && LAB_CEPH="$$ceph" tests/ceph/run test_lab.py,tests/ceph/run)

branches: ## list each branch id and the tests that cover it
	$(env) cargo run --locked --quiet --example branches

bench: setup ## benchmark the core, natively and in headless Chromium
	$(env) cargo bench --locked $(native_benches)
	$(env) WASM_BINDGEN_TEST_TIMEOUT=600 cargo bench --locked --profile wasm-release $(wasm) --bench web

bench-page: tests/e2e/node_modules/.complete ## measure the built page's download size, startup time and frame time
	$(env) node benches/page.mjs $(if $(PEER),--peer "$(PEER)")

bench-smoke: tests/e2e/node_modules/.complete ## run each benchmark once at a tiny size; needs `make dist`
	$(env) BENCH_SMOKE=1 cargo test --locked $(native_benches)
	$(env) BENCH_SMOKE=1 WASM_BINDGEN_TEST_TIMEOUT=600 cargo bench --locked --profile dev $(wasm) --bench web
	$(env) node benches/page.mjs --smoke

shots: tests/e2e/node_modules/.complete ## save screenshots of the built page to target/shots
	$(env) node tests/e2e/shots.mjs target/shots

# The stamp is written last: an interrupted `npm ci` is then repeated.
tests/e2e/node_modules/.complete: tests/e2e/package-lock.json
	$(env) cd tests/e2e && npm ci --no-audit --no-fund
	@touch $@

clean: ## remove build output (installed tools stay in the cache)
	rm -rf target dist tests/e2e/node_modules www/sphinx/sphinx_monscope/dist
