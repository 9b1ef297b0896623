//go:build go1.21

package main

// rpcEdits let the package whitewater/sockets carry an RPC as one message.
var rpcEdits = []edit{
	// net/rpc gets other codecs.
	{"net/rpc/client.go", "func NewClient(conn io.ReadWriteCloser) *Client {", "var SimClient = func(io.Closer) ClientCodec { return nil }; $ if c := SimClient(conn); c != nil { return NewClientWithCodec(c) }"},
	{"net/rpc/server.go", "func (server *Server) ServeConn(conn io.ReadWriteCloser) {", "var SimServer = func(io.Closer) ServerCodec { return nil }; $ if c := SimServer(conn); c != nil { server.ServeCodec(c); return }"},

	// gRPC compresses its headers. Only the standard library may import its copy of the decoder.
	{"net/http/jar.go", "\npackage http", `$; import simhpack "golang.org/x/net/http2/hpack"`},
	{"net/http/jar.go", "type CookieJar interface {", "type (SimHeaderField = simhpack.HeaderField; SimHeaderDecoder = simhpack.Decoder); var SimNewHeaderDecoder = simhpack.NewDecoder; $"},

	// A short deadline is postponed once it turns out to be that of an RPC.
	{"context/context.go", "type timerCtx struct {", "var SimDeadline func(parent Context, deadline *time.Time, timer **time.Timer); $"},
	{"context/context.go", "dur := time.Until(d)", "$; if SimDeadline != nil { SimDeadline(parent, &c.deadline, &c.timer) }"},
}
