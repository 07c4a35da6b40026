// The checker reads the calls of each execution as JSON, and prints its id, a verdict and an explanation.
// The first call of an execution must be a read of its new head.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

const patience = time.Minute // for one execution

func main() {
	var histories map[string][]call
	if err := json.NewDecoder(os.Stdin).Decode(&histories); err != nil {
		log.Fatal(err)
	}
	results := [][3]string{}
	for id, calls := range histories {
		verdict, explanation := check(calls)
		results = append(results, [3]string{id, string(verdict), explanation})
	}
	if err := json.NewEncoder(os.Stdout).Encode(results); err != nil {
		log.Fatal(err)
	}
}

func check(calls []call) (porcupine.CheckResult, string) {
	first := state{token: calls[0].GotToken, epoch: 1, seq: 1, log: "EXECUTION_STARTED "}
	calls = append(calls, call{Kind: "end", Began: never - 2, Ended: never - 1})
	history := make([]porcupine.Operation, len(calls))
	for i := range calls {
		if calls[i].Outcome == "unknown" {
			calls[i].Ended = never // the request may still be on its way
		}
		history[i] = porcupine.Operation{Input: calls[i], Call: calls[i].Began, Return: calls[i].Ended}
	}
	model := porcupine.Model{
		Init: func() any { return first },
		Step: func(before, input, _ any) (bool, any) { return step(before.(state), input.(call)) },
	}
	verdict, info := porcupine.CheckOperationsVerbose(model, history, patience)
	if verdict != porcupine.Illegal {
		return verdict, ""
	}
	return verdict, explain(first, calls, info.PartialLinearizations()[0])
}

// explain describes the state after the longest legal order, and the call that can't come next.
func explain(s state, calls []call, orders [][]int) string {
	var longest []int
	for _, order := range orders {
		if len(order) > len(longest) {
			longest = order
		}
	}
	isPlaced := map[int]bool{}
	for _, i := range longest {
		_, s = step(s, calls[i])
		isPlaced[i] = true
	}
	next := call{Ended: never}
	for i, each := range calls {
		if !isPlaced[i] && each.Ended < next.Ended {
			next = each
		}
	}
	s.log, next.GotLog = "", ""
	return fmt.Sprintf("the state %+v doesn't allow the call %+v", s, next)
}
