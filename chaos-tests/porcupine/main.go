// Command porcupine checks the registers of a fault run for linearizability.
//
// Its argument is a JSON file that maps each key to its operations. It prints a line for each key that is not known to
// be linearizable, and writes a visualization next to the file.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

const timeout = time.Minute

// step matches Register.Step in the Java sources.
type step struct {
	ID, Action                   string
	Call, End, Expected, Version int64
	OK                           bool
	Data                         map[string]string
}

type secret struct {
	version int64
	data    map[string]string
}

func apply(state secret, op step) (bool, secret) {
	exists := state.version > 0
	written := secret{state.version + 1, op.Data}
	accepted := true
	switch op.Action {
	case "READ":
		same := maps.Equal(op.Data, state.data) && (op.Version == 0 || op.Version == state.version)
		return op.OK == exists && (!exists || same), state
	case "CAS":
		accepted = op.Expected == state.version
	case "PATCH":
		accepted = exists
		written.data = map[string]string{}
		maps.Copy(written.data, state.data)
		maps.Copy(written.data, op.Data)
	}
	if !accepted {
		return !op.OK, state
	}
	return op.OK && op.Version == written.version, written
}

var model = porcupine.Model{
	Init: func() any { return secret{} },
	Step: func(state, input, _ any) (bool, any) { return apply(state.(secret), input.(step)) },
	Equal: func(a, b any) bool {
		return a.(secret).version == b.(secret).version && maps.Equal(a.(secret).data, b.(secret).data)
	},
	DescribeOperation: func(input, _ any) string {
		op := input.(step)
		return fmt.Sprintf("%s %s ok=%t v%d %v", op.ID, op.Action, op.OK, op.Version, op.Data)
	},
}

// operations puts overlapping steps on separate rows of the visualization.
func operations(steps []step) []porcupine.Operation {
	var history []porcupine.Operation
	var rowEnds []int64
	for _, op := range steps {
		row := slices.IndexFunc(rowEnds, func(end int64) bool { return end < op.Call })
		if row < 0 {
			row = len(rowEnds)
			rowEnds = append(rowEnds, 0)
		}
		rowEnds[row] = op.End
		history = append(history, porcupine.Operation{ClientId: row, Input: op, Call: op.Call, Return: op.End})
	}
	return history
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: porcupine REGISTERS.json")
	}
	content, err := os.ReadFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	var registers map[string][]step
	if err := json.Unmarshal(content, &registers); err != nil {
		log.Fatal(err)
	}
	for key, steps := range registers {
		result, info := porcupine.CheckOperationsVerbose(model, operations(steps), timeout)
		switch result {
		case porcupine.Unknown:
			fmt.Printf("%s: undecided after %v\n", key, timeout)
		case porcupine.Illegal:
			page := strings.ReplaceAll(key, "/", "-") + ".html"
			if err := porcupine.VisualizePath(model, info, filepath.Join(filepath.Dir(os.Args[1]), page)); err != nil {
				log.Fatal(err)
			}
			fmt.Printf("%s: not linearizable; see %s\n", key, page)
		}
	}
}
