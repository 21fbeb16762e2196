# The system that .ci/container provides. The scripts install everything else that they need.
ARG SWIFT
FROM swift:${SWIFT}-bookworm

COPY --from=mambaorg/micromamba:2.9.0 /bin/micromamba /usr/local/bin/
# The checkout belongs to the host's user. The setting is system-wide, because tests change $HOME.
RUN git config --system safe.directory '*'
ENV LANG=C.UTF-8
