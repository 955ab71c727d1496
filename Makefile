# `make demo`, `make test` and `make install` do all the set-up that they need. The rest serves those who work on raft-trace.

SWIFT ?= swift
BUILD  = $(SWIFT) build --explicit-target-dependency-import-check error $(SWIFT_FLAGS)
DEMO   = .build-demo/release
TRACE  = $(DEMO)/raft-trace
# The variable turns on the flags for the compiler and the linker in Package.swift.
TUNED  = RAFT_TRACE_TUNED=1
OPTIMIZED = --configuration release -debug-info-format none
# Compiling whole modules without optimization is the fastest build. `make demo` and `make test` share it.
# A separate job for the module would check each source, and expand each macro, a second time.
UNOPTIMIZED = $(OPTIMIZED) --scratch-path .build-demo \
  $(addprefix -Xswiftc ,-Onone -enable-testing -no-emit-module-separately-wmo -index-ignore-system-modules -Xfrontend -disable-llvm-verify)
PYTOOL = .build-browser/bin
IMAGES = Documentation/images
SAMPLE = samples/etcd-two-leaders
LOGS   = $(SAMPLE)/n1.log $(SAMPLE)/n2.log $(SAMPLE)/n3.log
MODEL  = samples/tlc-stale-log/MC.out
TUTORIAL = samples/tutorial-replication/leader-completeness.ndjson
INCIDENT = Tests/Clusters/Recordings/etcd-105-partition+quota/*.log.gz

FUZZ_SECONDS ?= 600
RECORDINGS   ?= .build-clusters/recordings

PREFIX  ?= /usr/local
RELEASE = .build/release/raft-trace
TESTING = --testing-library swift-testing $(TEST_FLAGS)
# The tests outside Swift run the optimized program, unless RAFT_TRACE names another.
PROGRAM = $(if $(RAFT_TRACE),,release)
# zsh and sh do not expand the tilde in `make install PREFIX=~/.local`.
home    = $(if $(filter ~ ~/%,$(firstword $1)),$(HOME)$(subst <start>~,,<start>$1),$1)
TARGET  = $(call home,$(DESTDIR))$(call home,$(PREFIX))

.PHONY: demo test test-all unoptimized compiled-tests compiled-quick-tests quick test-swift test-browser test-recordings test-clusters test-live-etcd test-live-loops test-spark spark-tools test-go go-tools test-printing printing-tools test-recorders recorder-tools test-tlc compare benchmark benchmark-recorders fuzz fuzz-briefly sanitize images tools release install uninstall package test-package client lint build without-graphviz protobuf dependencies clean

unoptimized: dependencies
	$(SWIFT) build $(SWIFT_FLAGS) $(UNOPTIMIZED) --product raft-trace

demo: unoptimized
	$(TRACE) check $(LOGS) || test $$? -eq 1
	$(TRACE) render $(MODEL) -o raft-trace-demo.svg
	$(TRACE) render $(TUTORIAL) -o raft-trace-demo.md
	$(TRACE) render $(TUTORIAL) --view state -o raft-trace-demo-states.svg
	$(TRACE) render $(LOGS) --view space-time -o raft-trace-demo-sequence.svg
	$(TRACE) render samples/etcd-leader-killed/*.log -o raft-trace-demo-timeline.svg
	$(TRACE) render $(LOGS) -o raft-trace-demo.html
	@echo "Open raft-trace-demo.svg for a storyboard, and raft-trace-demo.html to step through a run."
	@echo "raft-trace-demo.md has a Mermaid sequence diagram, and raft-trace-demo-states.svg a state graph."
	@echo 'To run the examples of the README in this shell: export PATH="$$PWD/$(DEMO):$$PATH"'

compiled-tests: unoptimized
	$(SWIFT) build $(SWIFT_FLAGS) $(UNOPTIMIZED) --product raft-tracePackageTests

# A file of command tests whose suite is long would only be skipped, so it is not compiled.
compiled-quick-tests: unoptimized
	RAFT_TRACE_OMITTED_TESTS="$$(cd Tests/CommandTests && grep -rl '^@Suite(.*\.long' -- * | sort | xargs)" \
	  $(SWIFT) build $(SWIFT_FLAGS) $(UNOPTIMIZED) --product raft-tracePackageTests

# The Swift tests of every stage, the samples and the README's commands, each with few inputs.
test: $(if $(filter 1,$(LONG_TESTS)),compiled-tests,compiled-quick-tests)
	Tests/with-progress $(DEMO)/raft-tracePackageTests.xctest $(TESTING)

# Everything at full size, on the program that is shipped.
test-all: test-swift
	$(MAKE) --jobs 2 --assume-old=release test-browser test-recordings

test-swift: compiled-tests release
	Tests/link-optimized $(DEMO) .build/release
	LONG_TESTS=1 Tests/with-progress .build/release/long-tests $(TESTING)

# The tests of one file, without optimization: make quick TEST=SecretMaskTests
quick: dependencies
	@SWIFT=$(SWIFT) Tests/quick $(TEST)

test-browser: tools $(PROGRAM)
	$(PYTOOL)/pytest -q Tests/Browser

# Tests the scorer of real clusters, and scores the committed recordings, their moments and their excerpts. This starts no server.
test-recordings: tools $(PROGRAM)
	$(PYTOOL)/pytest -q Tests/Clusters
	python3 Tests/Clusters score Tests/Clusters/Recordings --require-all
	python3 Tests/Clusters moments Tests/Clusters/Recordings Tests/Clusters/Operations --none-false --verbose
	python3 Tests/Clusters excerpts Tests/Clusters/Recordings --count 40 --days --outputs-every 4

# Records real clusters under faults, and scores the reports.
test-clusters: $(PROGRAM)
	python3 Tests/Clusters record $(RECORDINGS) $(CLUSTER_FLAGS)
	python3 Tests/Clusters score $(RECORDINGS)

test-live-etcd: tools $(PROGRAM)
	@Packaging/require-tool openssl openssl
	@test -e /usr/share/keyrings/debian-archive-keyring.gpg || Packaging/require-tool --always debian-archive-keyring
	$(PYTOOL)/pytest -q Tests/Clusters/tests/live_etcd.py

test-live-loops: tools $(PROGRAM)
	@test -e /usr/share/keyrings/debian-archive-keyring.gpg || Packaging/require-tool --always debian-archive-keyring
	$(PYTOOL)/pytest -q Tests/Clusters/tests/live_crash_loops.py

# Coverage-guided fuzzing, with an instrumented build of its own. A failing input is saved as crash-*, timeout-* or oom-*.
fuzz: dependencies
	$(BUILD) --configuration release -Xswiftc -sanitize=fuzzer --scratch-path .build-fuzz --target RaftTraceChecker
	Tests/fuzz .build-fuzz/release -max_total_time=$(FUZZ_SECONDS) $(FUZZ_FLAGS)

# After `make release`: the same target on the optimized build, which gives no coverage feedback.
fuzz-briefly:
	rm -rf .build/release/fuzzing
	STEP=8 Tests/fuzz .build/release -seed=1 -keep_seed=1 -max_total_time=20

# The commands that start threads, under the thread sanitizer. Compiling whole modules without optimization is the fastest build.
sanitize: dependencies tools
	$(BUILD) --configuration release -Xswiftc -Onone --sanitize thread --disable-index-store --scratch-path .build-sanitize --product raft-trace
	RAFT_TRACE=.build-sanitize/release/raft-trace $(PYTOOL)/pytest -q -o pythonpath=$(CURDIR)/Tests/Browser Tests/Sanitizer

# The Spark job on two executor processes.
test-spark: spark-tools $(PROGRAM)
	.build-spark/bin/pytest -q integrations/spark

# Java and PySpark. Installing them needs no build, so it can overlap one.
spark-tools:
	@integrations/spark/install

# The Go adapters on real Raft libraries.
test-go: go-tools $(PROGRAM)
	integrations/go/test

go-tools:
	@integrations/go/install

# The prints of `explain printing`. A language without its toolchain is skipped, or fails if REQUIRE_TOOLCHAINS is set.
test-printing: tools $(PROGRAM)
	$(PYTOOL)/pytest -q -rs Tests/Printing

printing-tools:
	@Tests/Printing/install

# The six recorders. A language without its toolchain is skipped, or fails if REQUIRE_TOOLCHAINS is set.
test-recorders: tools $(PROGRAM)
	$(PYTOOL)/pytest -q -rs Tests/Recorders

recorder-tools:
	@Tests/Recorders/install

# minimize --spec on the real TLC. It downloads a jar unless TLA2TOOLS names one.
test-tlc: tools $(PROGRAM)
	jar=$$(Tests/TLC/install) && TLA2TOOLS=$$jar $(PYTOOL)/pytest -q -rs Tests/TLC

# Lists the answers that differ from those of another build: make compare OLD=path/to/raft-trace [INPUTS="folder …"]
compare: $(PROGRAM)
	python3 Tests/Answers/compare_answers.py $(OLD) $(or $(RAFT_TRACE),$(RELEASE)) $(INPUTS)

# The tables of Documentation/Contributing/Performance.md. Run it on an idle machine.
benchmark: release
	@Benchmarks/Speed/install
	.build-benchmark/bin/python Benchmarks/Speed/speed.py $(RELEASE) $(BENCHMARK_FLAGS)

benchmark-recorders: recorder-tools $(PROGRAM)
	PYTHONPATH=Tests/Recorders python3 Benchmarks/Speed/recorders.py $(or $(RAFT_TRACE),$(RELEASE))

# The diagrams and screenshots of the README and the manual.
images: release tools
	$(RELEASE) render $(LOGS) --view space-time -o $(IMAGES)/space-time.svg
	$(RELEASE) render $(LOGS) -o .build/viewer.html
	$(PYTOOL)/python Tests/Browser/screenshot.py .build/viewer.html $(IMAGES)/viewer.png
	$(RELEASE) render $(MODEL) -o $(IMAGES)/storyboard.svg
	$(RELEASE) render Documentation/PrintedStates/states.jsonl -o $(IMAGES)/printed-states.svg
	$(RELEASE) render Tests/Fixtures/Diagnosis/OperationsAndFaults/etcd-outage-over/*.log.gz -o $(IMAGES)/timeline.svg
	$(RELEASE) render Tests/Fixtures/Verdict/LabRuns/vote-refused-to-later-last-term/trace.ndjson.gz -o $(IMAGES)/loop.svg
	$(RELEASE) render $(INCIDENT) -o .build/overview.html
	$(PYTOOL)/python Tests/Browser/screenshot.py .build/overview.html $(IMAGES)/overview.png
	$(RELEASE) render samples/vote-forgotten/trace.ndjson -o $(IMAGES)/vote-forgotten.svg
	$(RELEASE) render samples/partition-and-crash -o $(IMAGES)/panels.svg
	$(RELEASE) render samples/partition-and-crash --view sequence -o $(IMAGES)/turns.svg
	$(RELEASE) render samples/figure-8 --view logs -o $(IMAGES)/log-tree.svg
	$(RELEASE) render $(TUTORIAL) -o $(IMAGES)/leader-completeness.svg
	$(RELEASE) render $(TUTORIAL) --view state -o $(IMAGES)/state-graph.svg

# An optimized executable that runs without a Swift toolchain.
release: dependencies
	$(TUNED) $(BUILD) $(OPTIMIZED) --product raft-trace

install: release
	Packaging/install $(RELEASE) "$(TARGET)"

uninstall:
	Packaging/install --remove "$(TARGET)"

# A portable tarball, a Python wheel and a Debian package, in dist/.
package: release
	Packaging/package $(RELEASE) dist

# Installs and uses each package, and runs the scripts of the GitHub Action and of the release workflow.
test-package: package
	Packaging/check-packages dist/raft[-_]trace[-_]$$($(RELEASE) --version)[-_]*
	@Packaging/install-tools
	RAFT_TRACE=$(RELEASE) .build-package/bin/pytest -q Packaging/tests

# Builds and runs a program that depends on this package by its git URL.
client: dependencies
	Packaging/check-client

build: dependencies
	$(BUILD) --product raft-trace

# The checker needs no Graphviz.
without-graphviz: dependencies
	$(BUILD) --disable-default-traits --product raft-trace --scratch-path .build-without-graphviz

lint: tools spark-tools
	$(SWIFT) format lint --strict --recursive Sources Tests Packaging Package.swift
	$(PYTOOL)/pytest -q -p no:cacheprovider Tests/Style Tests/Answers
	$(PYTOOL)/ruff check Tests/Answers
	$(PYTOOL)/mypy --strict --cache-dir .build-browser/mypy Tests/Answers/compare_answers.py
	$(PYTOOL)/python Tests/Style/refused_forms.py Sources Tests Packaging
	$(PYTOOL)/ruff check Tests/Style
	$(PYTOOL)/mypy --strict --cache-dir .build-browser/mypy Tests/Style/refused_forms.py
	@Packaging/require-tool shellcheck shellcheck
	shellcheck .ci/run Scripts/install-dependencies Tests/Browser/install integrations/spark/install integrations/go/install integrations/go/test Benchmarks/Speed/install Tests/TLC/install Tests/Printing/install Tests/Recorders/install Tests/Recorders/lint Tests/Recorders/lint-compiled $$(find Tests Packaging -maxdepth 1 -type f -perm -u+x)
	@Packaging/require-tool eslint eslint
	NODE_PATH=/usr/share/nodejs eslint --format unix Sources/Support/*/Page
	@Packaging/require-tool tsc node-typescript
	tsc -p .
	$(PYTOOL)/ruff check Tests/Browser Tests/Sanitizer Tests/TLC Tests/Printing
	$(PYTOOL)/mypy --strict --cache-dir .build-browser/mypy --exclude '/(test_|conftest|diagram_inputs)' Tests/Browser
	$(PYTOOL)/ruff check Tests/Clusters
	$(PYTOOL)/mypy --strict --cache-dir .build-browser/mypy --exclude '/tests/' Tests/Clusters
	$(PYTOOL)/ruff check integrations/spark
	$(PYTOOL)/mypy --strict --cache-dir .build-spark/mypy --python-executable .build-spark/bin/python integrations/spark/*.py
	$(PYTOOL)/ruff check Benchmarks/Speed
	MYPYPATH=Tests/Recorders $(PYTOOL)/mypy --strict --cache-dir .build-browser/mypy Benchmarks/Speed
	$(PYTOOL)/ruff check Packaging
	$(PYTOOL)/mypy --strict --cache-dir .build-browser/mypy Packaging/Action
	Packaging/lint-workflows
	@Packaging/require-tool checkstyle checkstyle
	checkstyle -c Tests/TLC/checkstyle.xml Sources/Support/TLCBridge/Java
	Tests/Recorders/lint

# Chromium, Playwright, Mermaid and the Python linters.
tools:
	@Tests/Browser/install

dependencies:
	@Scripts/install-dependencies

# After a change of a .proto file; needs protoc, and protoc-gen-swift from swift-protobuf.
protobuf:
	cd Sources/Input/SystemTraces/Durable/Etcd && protoc --swift_out . etcd.proto
	cd Sources/Input/SpecTraces/FizzBee && protoc --swift_out . fizzbee.proto

clean:
	rm -rf .build .build-answers .build-demo .build-quick .build-fuzz .build-sanitize .build-without-graphviz .build-client .build-browser .build-spark .build-benchmark .build-clusters .build-package .build-actionlint .build-tlc dist raft-trace-demo*
