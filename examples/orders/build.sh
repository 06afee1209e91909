#!/bin/sh
# Builds the services that need it, beside their sources: all, or those of the given languages.
set -e
cd "$(dirname "$0")"
for language in ${*:-java rust cpp go}; do
	case $language in
	java) javac Orders.java ;;
	rust) rustc --edition 2024 -O -o orders-rust orders.rs ;;
	cpp) g++ -std=c++23 -pthread -o orders-cpp orders.cpp ;;
	go) go build -o orders-go orders.go ;;
	esac
done
