# `make demo`, `make test` and `make install` do all the set-up that they need. The rest serves those who work on raft-trace.

SWIFT ?= swift
BUILD  = $(SWIFT) build --explicit-target-dependency-import-check error
TRACE  = .build/debug/raft-trace
SAMPLE = samples/etcd-two-leaders
LOGS   = $(SAMPLE)/n1.log $(SAMPLE)/n2.log $(SAMPLE)/n3.log

PREFIX  ?= /usr/local
RELEASE = .build/release/raft-trace
# zsh and sh do not expand the tilde in `make install PREFIX=~/.local`.
home    = $(if $(filter ~ ~/%,$(firstword $1)),$(HOME)$(subst <start>~,,<start>$1),$1)
TARGET  = $(call home,$(DESTDIR))$(call home,$(PREFIX))

.PHONY: demo test release install uninstall package client lint build without-graphviz protobuf dependencies clean

demo: dependencies
	$(BUILD) --product raft-trace
	$(TRACE) check $(LOGS) || test $$? -eq 1
	$(TRACE) render $(LOGS) -o raft-trace-demo.svg
	@echo "The picture is raft-trace-demo.svg in this folder."

# All tests and nothing else: with --build-tests the tools of other packages are built too, a compiler in C++ among them.
test: dependencies
	$(BUILD) --product raft-tracePackageTests
	$(SWIFT) test --skip-build

# An optimized executable that runs without a Swift toolchain.
release: dependencies
	$(BUILD) --configuration release --static-swift-stdlib -debug-info-format none --product raft-trace

install: release
	Packaging/install $(RELEASE) "$(TARGET)"

uninstall:
	Packaging/install --remove "$(TARGET)"

# A Debian package and a tarball, in dist/.
package: release
	Packaging/package $(RELEASE) dist

# Builds and runs a program that depends on this package by its git URL.
client: dependencies
	Packaging/check-client

build: dependencies
	$(BUILD) --product raft-trace

# The checker needs no Graphviz.
without-graphviz: dependencies
	$(BUILD) --disable-default-traits --product raft-trace --scratch-path .build-without-graphviz

lint:
	$(SWIFT) format lint --strict --recursive Sources Tests Packaging Package.swift
	@Packaging/require-tool shellcheck shellcheck
	shellcheck .ci/run Tests/run-real-share $$(find Packaging -maxdepth 1 -type f)

dependencies:
	@Scripts/install-dependencies

# After a change of a .proto file; needs protoc, and protoc-gen-swift from swift-protobuf.
protobuf:
	cd Sources/SystemTraces/Durable/Etcd && protoc --swift_out . etcd.proto
	cd Sources/SpecTraces/FizzBee && protoc --swift_out . fizzbee.proto

clean:
	rm -rf .build .build-without-graphviz .build-client dist raft-trace-demo.svg
