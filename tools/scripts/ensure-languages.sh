#!/bin/sh
# Installs the missing toolchains that tests use (Debian, as root): Python with its test suite and a linter, Java, C and C++, Go 1.27, and Rust.
# C and Rust also get their WASI targets. Debian 12's Go and Rust are too old, so install those first from go.dev and with rustup.
set -eu

here=$(dirname "$0")
missing=
command -v python3 >/dev/null 2>&1 || missing="$missing python3"
python3 -m pip --version >/dev/null 2>&1 || missing="$missing python3-pip"
[ -f /usr/lib/python3.11/test/test_os.py ] || missing="$missing libpython3.11-testsuite"
command -v pyflakes3 >/dev/null 2>&1 || missing="$missing pyflakes3"
command -v ip >/dev/null 2>&1 || missing="$missing iproute2"
[ -x /usr/bin/javac ] || missing="$missing default-jdk-headless"
command -v gcc-12 >/dev/null 2>&1 || missing="$missing gcc-12"
command -v g++ >/dev/null 2>&1 || missing="$missing g++"
command -v go >/dev/null 2>&1 || missing="$missing golang-go"
command -v cargo >/dev/null 2>&1 || missing="$missing cargo rustc"
if command -v rustup >/dev/null 2>&1; then
	rustup target list --installed | grep -q wasm32-wasip1 || rustup target add wasm32-wasip1
else
	[ -d "$(rustc --print target-libdir --target wasm32-wasip1 2>/dev/null)" ] || missing="$missing libstd-rust-dev-wasm32"
fi
compiles_c() { echo 'int main(void) { return 0; }' | clang --target=wasm32-wasi -x c -o /dev/null - 2>/dev/null; }
compiles_c || missing="$missing clang lld wasi-libc"
[ -z "$missing" ] || sh "$here/apt-install.sh" $missing

# Clang's own library has its version in the name of the package.
compiles_c || sh "$here/apt-install.sh" "libclang-rt-$(clang -dumpversion | cut -d. -f1)-dev-wasm32"
