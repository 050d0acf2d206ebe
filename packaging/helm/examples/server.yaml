# A stand-in for your model server, which the other examples run.
apiVersion: v1
kind: ConfigMap
metadata:
  name: example-server
data:
  server.py: |
    """Serves the config.json of the model in the given folder. A POST loads it again, and fails if it is invalid."""
    import json, pathlib, signal, sys
    from http.server import BaseHTTPRequestHandler, HTTPServer

    def load():
        return json.loads(pathlib.Path(sys.argv[1], "config.json").read_text())

    class Handler(BaseHTTPRequestHandler):
        config = load()

        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(Handler.config).encode())

        def do_POST(self):
            try:
                Handler.config = load()
            except (OSError, ValueError) as error:
                self.send_error(422, explain=str(error))
            else:
                self.do_GET()

    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    HTTPServer(("", 8000), Handler).serve_forever()
