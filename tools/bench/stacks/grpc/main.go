// `ids tickets` serves gRPC from Redis, and `ids gateway` calls it for each HTTP request.
package main

import (
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"

	"github.com/redis/go-redis/v9"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

func tickets() error {
	store := redis.NewClient(&redis.Options{Addr: "redis:6379"})
	next := func(_ any, ctx context.Context, decode func(any) error, _ grpc.UnaryServerInterceptor) (any, error) {
		if err := decode(&emptypb.Empty{}); err != nil {
			return nil, err
		}
		id, err := store.Incr(ctx, "tickets").Result()
		return wrapperspb.Int64(id), err
	}
	listener, err := net.Listen("tcp", ":9090")
	if err != nil {
		return err
	}
	server := grpc.NewServer()
	server.RegisterService(&grpc.ServiceDesc{ServiceName: "Tickets", Methods: []grpc.MethodDesc{{MethodName: "Next", Handler: next}}}, nil)
	return server.Serve(listener)
}

func gateway() error {
	connection, err := grpc.NewClient("tickets:9090", grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return err
	}
	return http.ListenAndServe(":8080", http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		var id wrapperspb.Int64Value
		if err := connection.Invoke(request.Context(), "/Tickets/Next", &emptypb.Empty{}, &id); err != nil {
			http.Error(response, err.Error(), http.StatusBadGateway)
			return
		}
		fmt.Fprintf(response, `{"id":%d}`, id.Value)
	}))
}

func main() {
	log.Fatal(map[string]func() error{"tickets": tickets, "gateway": gateway}[os.Args[1]]())
}
