//go:build simgo && grpc

package sockets

// These tests need grpc-go, so `npm run go-servers` runs them, with a go.mod of fixtures/go-servers.

import (
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding/gzip"
	pb "google.golang.org/grpc/interop/grpc_testing"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

type testService struct {
	pb.UnimplementedTestServiceServer
	calls int
}

func (s *testService) UnaryCall(ctx context.Context, request *pb.SimpleRequest) (*pb.SimpleResponse, error) {
	s.calls++
	switch string(request.Payload.Body) {
	case "fail":
		return nil, must(status.New(codes.FailedPrecondition, "not the leader: ü").WithDetails(&pb.EchoStatus{Code: 7})).Err()
	case "hang":
		<-ctx.Done()
		s.calls += 100
		return nil, ctx.Err()
	case "slow":
		must(0, grpc.SendHeader(ctx, metadata.Pairs("early", "yes")))
		time.Sleep(150 * time.Millisecond)
	}
	return &pb.SimpleResponse{Payload: request.Payload, Username: fmt.Sprint("call ", s.calls)}, nil
}

func (*testService) FullDuplexCall(stream pb.TestService_FullDuplexCallServer) error {
	for {
		request, err := stream.Recv()
		if err != nil {
			return status.Error(codes.OutOfRange, err.Error())
		}
		must(0, stream.Send(&pb.StreamingOutputCallResponse{Payload: request.Payload}))
	}
}

func (*testService) StreamingOutputCall(_ *pb.StreamingOutputCallRequest, stream pb.TestService_StreamingOutputCallServer) error {
	must(0, stream.Send(&pb.StreamingOutputCallResponse{Payload: payload("first")}))
	<-stream.Context().Done()
	CurrentHost().Apply("cancelled")
	return nil
}

func payload(text string) *pb.Payload { return &pb.Payload{Body: []byte(text)} }

func listenGRPC(host *Host, options ...grpc.ServerOption) *grpc.Server {
	server := grpc.NewServer(options...)
	pb.RegisterTestServiceServer(server, &testService{})
	go server.Serve(must(net.Listen("tcp", host.Addresses[host.ID])))
	return server
}

func clientOf(id int, options ...grpc.DialOption) pb.TestServiceClient {
	options = append([]grpc.DialOption{grpc.WithTransportCredentials(insecure.NewCredentials())}, options...)
	return pb.NewTestServiceClient(must(grpc.Dial(fmt.Sprint("dns:///localhost:800", id), options...)))
}

func callUnary(ctx context.Context, client pb.TestServiceClient, text string, options ...grpc.CallOption) any {
	response, err := client.UnaryCall(ctx, &pb.SimpleRequest{Payload: payload(text), ResponseSize: -1}, options...)
	if err != nil {
		return fmt.Sprint(err, ", details: ", len(status.Convert(err).Details()))
	}
	return fmt.Sprint(response.Username, " ", string(response.Payload.Body) == text)
}

// unaryCaller takes commands such as "hang" and "hang 2s".
func unaryCaller(host *Host) func(string) any {
	server := listenGRPC(host, grpc.MaxConcurrentStreams(1), grpc.KeepaliveParams(keepalive.ServerParameters{Time: time.Second, Timeout: time.Second}))
	client := clientOf(1-host.ID, grpc.WithBlock())
	return func(command string) any {
		text, timeout, hasTimeout := strings.Cut(command, " ")
		ctx, cancel := context.Background(), func() {}
		if hasTimeout {
			ctx, cancel = context.WithTimeout(ctx, must(time.ParseDuration(timeout)))
		}
		defer cancel()
		switch text {
		case "stop":
			go server.GracefulStop()
			return "stopping"
		case "large":
			return callUnary(metadata.AppendToOutgoingContext(ctx, "large", strings.Repeat("h", 5000)), client, strings.Repeat("x", 1<<20))
		case "huge":
			return callUnary(ctx, client, strings.Repeat("x", 5<<20), grpc.UseCompressor(gzip.Name))
		case "zipped":
			return callUnary(ctx, client, text, grpc.UseCompressor(gzip.Name))
		case "self":
			return callUnary(ctx, clientOf(host.ID), text)
		case "tls":
			return callUnary(ctx, clientOf(1, grpc.WithTransportCredentials(credentials.NewTLS(nil))), text)
		}
		return callUnary(ctx, client, text)
	}
}

func TestGRPCCallIsOneMessage(t *testing.T) {
	c := newCluster(t, unaryCaller)
	for i, command := range []string{"small", "large", "large"} {
		c.do(0, command).expectFlying("UnaryCall").hop().expectFlying("UnaryCall response").hop().expectFlying()
		c.expect(fmt.Sprint("call ", i+1, " true"))
	}
	c.do(0, "slow").hop().expectFlying().tick(2).expectFlying("UnaryCall response").hop().expect("call 4 true")
	c.do(0, "self").expectFlying().expect("call 1 true")
}

func TestGRPCKeepsStatusesAndLimits(t *testing.T) {
	c := newCluster(t, unaryCaller)
	c.do(0, "fail").hop().hop().expect("FailedPrecondition desc = not the leader: ü, details: 1")
	c.do(0, "huge").hop().hop().expect("ResourceExhausted")
	c.do(0, "slow").hop().do(1, "stop").tick(30).expect("stopping", "call 2 true")
	c.do(0, "small").hop().hop().expect("Unavailable desc = connection error: connect: connection refused")
	c.do(0, "tls").expect("mistake: gRPC with TLS")
}

func TestGRPCRunsInterceptorsWithMetadata(t *testing.T) {
	newCluster(t, func(host *Host) func(string) any {
		listenGRPC(host, grpc.UnaryInterceptor(func(ctx context.Context, request any, info *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
			must(0, grpc.SetHeader(ctx, metadata.MD{"seen": metadata.ValueFromIncomingContext(ctx, "mark-bin")}))
			must(0, grpc.SetTrailer(ctx, metadata.Pairs("method", info.FullMethod)))
			return next(ctx, request)
		}))
		mark := func(text string) grpc.UnaryClientInterceptor {
			return func(ctx context.Context, method string, in, out any, cc *grpc.ClientConn, next grpc.UnaryInvoker, options ...grpc.CallOption) error {
				return next(metadata.AppendToOutgoingContext(ctx, "mark-bin", text), method, in, out, cc, options...)
			}
		}
		client := clientOf(1, grpc.WithUnaryInterceptor(mark("a")), grpc.WithChainUnaryInterceptor(mark("b"), mark("c")))
		return func(text string) any {
			var header, trailer metadata.MD
			result := callUnary(context.Background(), client, text, grpc.Header(&header), grpc.Trailer(&trailer))
			return fmt.Sprint(result, header["seen"], trailer["method"])
		}
	}).do(0, "small").hop().hop().expect("call 1 true[a b c] [/grpc.testing.TestService/UnaryCall]")
}

func TestGRPCDeadlines(t *testing.T) {
	c := newCluster(t, unaryCaller)
	c.do(0, "slow 10ms").tick(3).expect("call 1 true")
	c.do(0, "hang 10ms").tick(4).expect()
	c.tick(2).expect("DeadlineExceeded")
	c.do(0, "hang 2s").tick(19).do(0, "small").hop().hop().expect("call 104 true")
	c.tick(2).expect("DeadlineExceeded")
	c.do(0, "small 0s").expect("DeadlineExceeded")
	c.do(0, "small").take()
	c.tick(100).expect("Unavailable desc = connection error: connection timed out")
}

func TestGRPCNeverBacksOff(t *testing.T) {
	c := newCluster(t, unaryCaller)
	for range 20 {
		c.do(0, "small").lose().tick(5).expect("Unavailable")
	}
	c.do(0, "small").hop().hop().expect("call 1 true")
	c.do(0, "small").hop().lose().hop().expect("Unavailable")
}

func TestGRPCStreams(t *testing.T) {
	c := newCluster(t, func(host *Host) func(string) any {
		listenGRPC(host)
		client := clientOf(1)
		var stream pb.TestService_FullDuplexCallClient
		return func(text string) any {
			switch text {
			case "watch":
				ctx, cancel := context.WithCancel(context.Background())
				defer cancel()
				return string(must(must(client.StreamingOutputCall(ctx, &pb.StreamingOutputCallRequest{})).Recv()).Payload.Body)
			case "end":
				must(0, stream.CloseSend())
			case "open":
				stream = must(client.FullDuplexCall(context.Background()))
				fallthrough
			default:
				must(0, stream.Send(&pb.StreamingOutputCallRequest{Payload: payload(text)}))
			}
			response, err := stream.Recv()
			return fmt.Sprint(len(response.GetPayload().GetBody()), err)
		}
	})
	c.do(0, "open").expectFlying("TCP data").hop().hop().expect("4 <nil>")
	c.do(0, strings.Repeat("x", 200_000)).hop().hop().expect("200000 <nil>")
	c.do(0, "end").hop().hop().expect("OutOfRange desc = " + io.EOF.Error())
	c.do(0, "open").tick(2).do(0, "lost").lose().expect("4 <nil>", "Unavailable")
	c.do(0, "watch").tick(3).expect("first", "cancelled")
}

func TestGRPCHasFields(t *testing.T) {
	c := newViewCluster(t, "UnaryCall", unaryCaller)
	c.get(0, "zipped").expectRPC(`"ResponseType":0,"ResponseSize":-1,"Payload":{"Type":0,"Body":"..."},"FillUsername":false`)
	c.hop().expectRPC(`"Username":"call 1"`).hop().expect("call 1 true")
}
