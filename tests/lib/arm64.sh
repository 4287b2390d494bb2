# Sourced by the stages that run arm64 programs under QEMU, after deploy/lib/prerequisites.sh.
# shellcheck shell=bash

# make_arm64_root FOLDER: unpacks the libraries that .NET needs. apt gets a state of its own, so that this machine keeps its one
# architecture.
make_arm64_root() {
  local state=$1/apt package
  local apt=(-qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Dir::State="$state" -o Dir::Cache="$state")
  apt+=(-o Dir::State::status=/dev/null -o APT::Sandbox::User=root -o Debug::NoLocking=true)
  mkdir -p "$state/lists/partial" "$state/archives/partial" "$1/usr/lib"
  ln --symbolic usr/lib "$1/lib"
  apt-get "${apt[@]}" update
  apt-get "${apt[@]}" install --yes --download-only --no-install-recommends libssl3 zlib1g "$(icu_package)"
  for package in "$state"/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar --extract --keep-directory-symlink --directory "$1"
  done
}
