"""Serves on loopback, and writes the body of each request to a file."""

import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Api(BaseHTTPRequestHandler):
    def do_POST(self):
        if body := self.rfile.read(int(self.headers["Content-Length"])):
            with open(sys.argv[2], "ab") as file:
                file.write(body + b"\n")
        self.send_response(204)
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Api).serve_forever()
