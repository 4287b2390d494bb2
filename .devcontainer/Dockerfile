# What the README asks for: Debian, the .NET SDK and Node.js. The scripts install the rest. The workflow for GitHub runs in this image too.
# Microsoft's own image is Ubuntu, whose Chromium is a snap. So only the SDK comes from there.
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS dotnet

# With micromamba, tests/run.sh --all installs SeaweedFS.
FROM docker.io/mambaorg/micromamba:2 AS micromamba

# The oldest Debian and Node.js that the project supports.
FROM docker.io/library/node:26-bookworm
COPY --from=dotnet /usr/share/dotnet /usr/share/dotnet
COPY --from=micromamba /bin/micromamba /usr/local/bin/micromamba
RUN ln -s /usr/share/dotnet/dotnet /usr/local/bin/dotnet
ENV DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
