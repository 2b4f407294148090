# `make run`, `make serve`, `make test` and `make test-all` install what is missing first.
.DEFAULT_GOAL := help
# Most targets rely on the order of their prerequisites. A caller whose goals are independent sets PARALLEL.
ifndef PARALLEL
.NOTPARALLEL:
endif
.PHONY: help run serve test setup build build-quick dist release try examples fmt lint lint-installer doc test-all \
	test-long test-wasm test-sphinx test-page test-page-smoke test-page-long test-optimized test-browsers \
	test-ceph examples-all branches bench test-exhaustive bench-page \
	bench-smoke lint-native lint-web lint-shell shots book figures links clean notices test-classroom \
	test-variants test-install lint-sources lint-format lint-js lint-python lint-collection-scripts

# A release requires tools that were built with their lock files. This is not a variable of the target `release`,
# because `make dist release` runs setup for another goal, and `make test-long` publishes nothing.
ifneq ($(filter release,$(MAKECMDGOALS)),)
export MONSCOPE_LOCKED := $(or $(MONSCOPE_LOCKED),1)
endif

# Puts the pinned tools on the PATH. Every recipe that needs them starts with this.
# Cargo would try to join the job server of a parallel make, which is closed to it.
env := . .ci/env && unset MAKEFLAGS MFLAGS &&
# The files to lint. `tests/e2e/tsconfig.json` lists the files to type-check.
scripts := www .ci benches examples/embed tests/e2e
python := www/sphinx/sphinx_monscope examples/embed/sphinx tests/sphinx tests/ceph
wasm := --package monscope-page --target wasm32-unknown-unknown --features web
# The profile and features of `make build-quick`, so that the same build of the dependencies is used.
quick_wasm := --profile wasm-quick --target wasm32-unknown-unknown --features web,fetch-catalogs
# The default features only embed the page, which no native test uses.
cargo_test := cargo test --locked --no-default-features
native_benches := --bench core --bench calls --bench logs --bench scaling --bench sweep
# Unlike the profile test-fast, this reuses the dependencies that `cargo test` has built.
optimised_tests := $(patsubst %,--config profile.dev.package.%.opt-level=2,monscope-test-support \
	monscope-mon-test-support)

# The end-to-end tests that catch the most bugs. `make test-page-long` runs the rest.
quick_page := $(patsubst %,./%.test.mjs,drafts editor episodes figure figure-steps first-screen keyboard lesson page \
	practice preview story troubleshoot why)
optimized_page := ./installed.test.mjs ./weight.test.mjs
long_page = $(filter-out $(quick_page) $(optimized_page),$(patsubst tests/e2e/%,./%,$(wildcard tests/e2e/*.test.mjs)))
sphinx_tests = $(env) PYTHONPATH=target/embed/python "$$SPHINX_PYTHON" -m unittest discover -s tests/sphinx
page_tests = cd tests/e2e && node --test --test-concurrency=2 --test-reporter=spec

help:
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/make \1	\2/p' Makefile | expand -t 15
	@echo 'CONTRIBUTING.md describes the other targets.'

run: setup-run ## install missing tools, build the page and open it in the browser
	$(env) cargo run --locked --package monscope --profile quick --features quick-page

serve: setup-serve ## install missing tools, then serve the page with live reload at http://127.0.0.1:8080/
	@echo 'The page will be at http://127.0.0.1:8080/ once it is built. Press Ctrl-C to stop the server.'
	@$(env) trunk serve

test: setup-test ## run the native Rust tests; needs only Rust
	$(env) $(cargo_test) -- --quiet
	@echo 'All native Rust tests passed.'
	@echo '`make test-all` runs the slow tests with all their cases, and adds the linters, the documentation checks,'
	@echo 'and the wasm and browser tests. It needs Node.js, Python and Chromium.'

# The compiler often uses only one core, so native and wasm steps run side by side.
test-all: setup-test-all tests/e2e/node_modules/.complete ## also run the linters, and the wasm and main browser tests
	@$(MAKE) --no-print-directory PARALLEL=1 -j2 lint-sources
	@MONSCOPE_TEST_PERCENT=100 $(MAKE) --no-print-directory PARALLEL=1 -j2 \
		lint-native lint-web test doc build-quick
	@$(MAKE) --no-print-directory test-wasm test-page
	@echo 'All tests passed.'

test-long: setup release try test-install test-optimized test-variants test-browsers test-classroom
test-long: bench-smoke test-exhaustive

test-exhaustive:
	$(env) $(cargo_test) --lib -- --ignored
	$(env) $(cargo_test) $(optimised_tests) --test core --test view --test exhaustive -- --ignored --skip find_a_branch

setup: setup-all

setup-%:
	@.ci/setup $*

build: setup-build
	$(env) trunk build --release --locked

build-quick: setup-dist
	$(env) MONSCOPE_FULL_SITE=1 trunk build --cargo-profile wasm-quick --locked

# With QUICK=1, this target and those that depend on it use the quick build.
dist: setup-dist $(if $(QUICK),build-quick,build) tests/e2e/node_modules/.complete
dist: ## build the files for embedding monscope in other sites
	.ci/dist

book: setup-docs dist ## build docs/ as an mdBook into target/book, and check its links and figures
	.ci/book/build
	.ci/links book
	target/bin/monscope check target/book target/dist/monscope-*/

figures:
	$(env) UPDATE=1 cargo test --locked --package monscope-cli --test cli ::the_figures

links:
	.ci/links markdown

notices: setup-notices
	$(env) cargo fetch --locked
	$(env) cargo about generate --frozen --fail --manifest-path src/app/Cargo.toml --features notices \
		--config .ci/notices/about.toml --output-file www/page/THIRD-PARTY-NOTICES.txt .ci/notices/template.hbs

release: dist book
	.ci/release

try:
	.ci/try

test-install:
	.ci/try-install

test-sphinx:
	$(sphinx_tests)

examples: setup-docs dist
	.ci/examples

examples-all: export MONSCOPE_ALL_EXAMPLES := 1
examples-all: setup-docs dist
	.ci/examples
	$(env) $(page_tests) ./embeds.test.mjs

fmt: ## format the Rust code
	$(env) cargo fmt --all

lint: lint-sources lint-native lint-web ## check formatting, lints and types in Rust, JavaScript and Python

lint-native:
	$(env) cargo clippy --locked --all-targets --no-default-features -- -D warnings

# `--no-deps` skips the core, which `lint-native` checks.
lint-web:
	$(env) cargo clippy --locked --no-deps --profile wasm-quick $(wasm) --lib --bins --test web -- -D warnings

lint-sources: lint-js lint-format links lint-python

# `make test` also runs `tests/tidy.rs`, but Cargo compiles the whole project first.
lint-format:
	$(env) cargo fmt --all --check
	@mkdir -p target
	$(env) CARGO_MANIFEST_DIR="$$PWD" rustc --edition 2024 --test tests/tidy.rs -o target/tidy && target/tidy --quiet

lint-js: tests/e2e/node_modules/.complete
	$(env) node tests/e2e/node_modules/eslint/bin/eslint.js --config tests/e2e/eslint.config.mjs \
		--no-error-on-unmatched-pattern $(scripts)
	$(env) node tests/e2e/node_modules/typescript/bin/tsc --project tests/e2e

lint-python:
	$(env) "$$SPHINX_PYTHON" -m ruff check --quiet --cache-dir target/ruff --line-length 120 --target-version py39 \
		--select E,F,W,I,N,B,C4,PTH,RET,RUF,SIM,UP $(python)
	$(env) MYPYPATH=www/sphinx "$$SPHINX_PYTHON" -m mypy --strict --no-error-summary --cache-dir target/mypy $(python)

lint-shell:
	.ci/lint-shell

lint-collection-scripts:
	.ci/lint-collection-scripts

lint-installer:
	$(env) cargo clippy --locked --no-deps --package monscope --package monscope-cli \
		--features monscope/skip-page,monscope/quick-page -- -D warnings

doc:
	$(env) RUSTDOCFLAGS='-D warnings' cargo doc --locked --profile wasm-quick --no-deps --lib \
		$(patsubst %,--package monscope-%,mon sim core view diagnosis) $(wasm)

test-wasm:
	$(env) cargo test --locked $(quick_wasm) --test web

test-page: tests/e2e/node_modules/.complete
	$(env) $(page_tests) $(quick_page)

test-page-smoke: tests/e2e/node_modules/.complete
	$(env) $(page_tests) --test-only $(long_page)

test-page-long: tests/e2e/node_modules/.complete
	$(env) $(page_tests) $(long_page)

test-variants test-classroom examples-all: export MONSCOPE_ALL_VARIANTS := 1

test-variants: book
	.ci/examples
	$(sphinx_tests) -p test_sites.py
	$(env) $(page_tests) $(quick_page) $(filter-out ./classroom.test.mjs,$(long_page))

test-classroom: tests/e2e/node_modules/.complete
	$(env) $(page_tests) ./classroom.test.mjs

test-optimized: tests/e2e/node_modules/.complete
	$(env) $(page_tests) $(optimized_page) ./experiments-native.test.mjs

test-browsers: setup tests/e2e/node_modules/.complete
	$(env) cd tests/e2e && node --test --test-reporter=spec browsers/*.test.mjs

test-ceph:
	@.ci/setup ceph
	$(env) cargo build --locked -p monscope --no-default-features
	$(if $(SUITE),ceph=$$(tests/ceph/fetch "$(SUITE)") && LAB_CEPH="$$ceph" tests/ceph/run test_lab.py,tests/ceph/run)

branches:
	$(env) cargo run --locked --quiet --example branches

bench: setup-test-all
	$(env) cargo bench --locked $(native_benches)
	$(env) WASM_BINDGEN_TEST_TIMEOUT=600 cargo bench --locked --profile wasm-release $(wasm) --bench web

bench-page: tests/e2e/node_modules/.complete
	$(env) node benches/page.mjs $(if $(PEER),--peer "$(PEER)")

bench-smoke: tests/e2e/node_modules/.complete
	$(env) BENCH_SMOKE=1 $(cargo_test) $(native_benches)
	$(env) BENCH_SMOKE=1 WASM_BINDGEN_TEST_TIMEOUT=600 cargo bench --locked $(quick_wasm) --bench web
	$(env) node benches/page.mjs --smoke

shots: tests/e2e/node_modules/.complete
	$(env) node tests/e2e/shots.mjs target/shots

# The stamp is written last: an interrupted `npm ci` is then repeated.
tests/e2e/node_modules/.complete: tests/e2e/package-lock.json
	$(env) cd tests/e2e && npm ci --no-audit --no-fund
	@touch $@

clean:
	rm -rf target dist tests/e2e/node_modules www/sphinx/sphinx_monscope/dist
