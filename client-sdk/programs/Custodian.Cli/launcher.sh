#!/bin/sh
# The command custody, as "dotnet tool install" gives it on Linux. It starts the native program, which takes half of the time. If that
# cannot run on this machine, it starts the same program on .NET.
custody_script=$(readlink -f "$0")
custody_folder=${custody_script%/*}

can_run_native() {
  # The native program always loads ICU. A user sets this variable on a machine without it.
  case ${DOTNET_SYSTEM_GLOBALIZATION_INVARIANT:-} in 1 | [Tt][Rr][Uu][Ee]) return 1 ;; esac
  # With this variable, glibc's loader lists the libraries and runs nothing. A machine with musl has no such loader.
  case $(LD_TRACE_LOADED_OBJECTS=1 "$custody_folder/native/custody" 2>&1 </dev/null) in
    *"not found"*) return 1 ;;
    *libc.so.6*) return 0 ;;
    *) return 1 ;;
  esac
}

if can_run_native; then exec "$custody_folder/native/custody" "$@"; fi
if [ -x "${DOTNET_ROOT:-}/dotnet" ]; then exec "${DOTNET_ROOT:-}/dotnet" "$custody_folder/custody.dll" "$@"; fi
exec dotnet "$custody_folder/custody.dll" "$@"
