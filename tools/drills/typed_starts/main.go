// Calls the workflows of workflows.py. The argument is the URL of the namespace.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"

	"shop/loom"
)

var ctx = context.Background()

func main() {
	client := must(loom.NewClientWithResponses(os.Args[1], loom.WithRequestEditorFn(addKey)))
	id, wait := "order-1", "30s"
	order := loom.OrderInput{
		Customer: 5000000000,
		Line: loom.OrderLineInput{
			Item: "tea", Price: "0.10", Size: to(loom.OrderSizeInputLarge),
			Extras: &[]loom.OrderLineInput{{Item: "milk", Price: "0.20"}},
		},
		Due: time.Date(2031, 2, 3, 4, 5, 6, 0, time.UTC),
	}
	check(order.Payment.FromOrderInvoiceInput(loom.OrderInvoiceInput{Kind: "invoice", Days: 30}))

	started := must(client.StartOrderWithResponse(ctx, &loom.StartOrderParams{Id: &id}, order)).JSON202
	fmt.Println("started", started.Id, started.Status)
	again := must(client.StartOrderWithResponse(ctx, &loom.StartOrderParams{Id: &id}, order))
	fmt.Println("refused", again.StatusCode(), again.ApplicationproblemJSONDefault.Code)

	must(client.SendMessageWithResponse(ctx, id, "address", nil, "Rome"))
	key := awaitApproval(client, id).Key.(string)
	fmt.Println("approval", key)
	must(client.DecideApprovalWithResponse(ctx, id, key, nil, true))
	var ended struct{ Result loom.OrderOutput }
	check(json.Unmarshal(must(client.ReadResultWithResponse(ctx, id, &loom.ReadResultParams{Wait: &wait})).Body, &ended))
	fmt.Println("receipt", ended.Result.Total, ended.Result.Due, ended.Result.Text)

	sum := must(client.StartAddWithResponse(ctx, &loom.StartAddParams{Wait: &wait}, loom.AddInput{1, 2, 3}))
	fmt.Println("sum", sum.JSON200.Result)
	fmt.Println("name", must(client.StartGrosseWithResponse(ctx, &loom.StartGrosseParams{Wait: &wait})).JSON200.Result)

	rerun := loom.Rerun{Incarnation: "*", StartAt: to("address"), DryRun: to(true)}
	fmt.Println("preview", must(client.RerunWithResponse(ctx, id, nil, rerun)).JSON200.Preview != nil)
	later := must(client.StartOrderWithResponse(ctx, &loom.StartOrderParams{Delay: to("1h")}, order)).JSON202
	cancelled := must(client.CancelWithResponse(ctx, later.Id, nil, loom.Cancel{Reason: to("lost")})).JSON200
	fmt.Println("cancelled", cancelled.Status)

	count, query := 0, loom.ListExecutionsBrieflyParams{Limit: to[int64](1)}
	for more := true; more; more = query.Cursor != nil {
		page := must(client.ListExecutionsBrieflyWithResponse(ctx, &query)).JSON200
		count, query.Cursor = count+len(page.Items), page.Cursor
	}
	fmt.Println("listed", count)
}

func awaitApproval(client *loom.ClientWithResponses, id string) (approval loom.ApprovalMessage) {
	stream := must(client.StreamUpdates(ctx, id, &loom.StreamUpdatesParams{Only: to("approval")})).Body
	defer stream.Close()
	for lines := bufio.NewScanner(stream); lines.Scan(); {
		if data, found := strings.CutPrefix(lines.Text(), "data: "); found {
			check(json.Unmarshal([]byte(data), &approval))
			return approval
		}
	}
	panic("the stream has ended without an approval")
}

func addKey(_ context.Context, request *http.Request) error {
	request.Header.Set("Authorization", "Bearer "+os.Getenv("LOOM_API_KEY"))
	return nil
}

func to[T any](value T) *T { return &value }

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
