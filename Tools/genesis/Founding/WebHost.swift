import Foundation

/// The files with which someone serves the web app at the address of the invitation links
/// (<doc:ServeAPublicAPI#Set-up-a-reverse-proxy>).
struct WebHost {
    static let instructionsFile = "web-host.txt"
    static let proxyFile = "web-nginx.conf"

    let page: String
    private let name: String
    private let port: Int

    /// Nil unless the page is the root of an https site. The name becomes part of commands and of
    /// the proxy's configuration.
    init?(page: String) {
        guard let url = URL(string: page), url.scheme == "https", ["", "/"].contains(url.path),
            let name = url.host?.lowercased(), name.wholeMatch(of: /[a-z0-9][a-z0-9.-]*/) != nil
        else { return nil }
        (self.page, self.name, port) = (page, name, url.port ?? 443)
    }

    var instructions: String {
        """
        Serve the web app at \(page)

        Invitation links open only while this site runs. Members also trust it with
        their keys, so protect it as you would a validator, but use another machine.

        1. Point \(name) at your machine, open port \(port), install nginx, and get
           a TLS certificate for that name.

        2. When you receive genesis.json, agree on its HASH with the coordinator over a
           trusted channel, such as a call. Start an archive node before the launch time.
           It keeps the whole history for members' statements, which takes several GiB a
           year, plus about 1 GiB per million transfers.

            althing init --home ~/web --keep archive --genesis genesis.json --genesis-hash HASH
            althing node config set api.hosts \(name) --home ~/web
            althing node config set api.connections 2048 --home ~/web
            althing node start --home ~/web

        3. Allow 4,000 open tabs. In /etc/nginx/nginx.conf, set:

            worker_rlimit_nofile 16384;  # at the top level
            worker_connections 16384;    # in the events block

        4. Copy \(Self.proxyFile) to /etc/nginx/conf.d/althing.conf, correct its two
           certificate paths, and reload nginx. If nginx reports "Address family not
           supported", the machine has no IPv6: delete the "listen [::]" line.

        5. Open the site on another device, then tell the coordinator to send the links.

        """
    }

    /// `Tools/packaging/nginx.conf` for a follower on the same machine. A test compares the rules.
    var proxyConfiguration: String {
        """
        # The Althing web app and API. See \(Self.instructionsFile).

        upstream althing {
            server 127.0.0.1:7070;
            keepalive 16;
        }

        server {
            # nginx 1.25.1 and later warn about "http2" here, but 1.22 has no other syntax.
            listen \(port) ssl http2;
            # Delete this line if nginx reports "Address family not supported".
            listen [::]:\(port) ssl http2;
            server_name \(name);
            ssl_certificate /etc/ssl/certs/\(name).pem;
            ssl_certificate_key /etc/ssl/private/\(name).key;
            ssl_protocols TLSv1.2 TLSv1.3;
            client_max_body_size 8m;

            # Metrics, health and peer addresses are private.
            location ~* ^/+(metrics|healthz|v1/+peers) {
                return 404;
            }

            location / {
                proxy_pass http://althing;
                proxy_http_version 1.1;
                proxy_connect_timeout 2s;
                proxy_set_header Connection "";
                proxy_set_header Host $http_host;
                # Without this header, no client has a rate limit.
                proxy_set_header X-Forwarded-For $remote_addr;
                proxy_set_header X-Forwarded-Proto $scheme;
                proxy_buffering off;
                proxy_read_timeout 1h;
            }
        }

        """
    }
}
