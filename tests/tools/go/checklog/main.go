// Checks a checkpoint of an audit log and proofs of its entries with Go's own packages for transparency logs.
//
//	checklog KEY < FILE
//
// FILE is the signed checkpoint, an empty line with "entries", and a line for each entry: its index, its bytes and the hashes of its proof,
// all but the index in hexadecimal.
package main

import (
	"encoding/hex"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	signed, entries, found := strings.Cut(string(must(io.ReadAll(os.Stdin))), "entries\n")
	if !found {
		log.Fatal("no entries")
	}
	key := must(note.NewVerifier(os.Args[1]))
	checkpoint := must(note.Open([]byte(signed), note.VerifierList(key)))
	lines := strings.Split(checkpoint.Text, "\n")
	size := must(strconv.ParseInt(lines[1], 10, 64))
	root := must(tlog.ParseHash(lines[2]))
	count := 0
	for _, line := range strings.Split(strings.TrimSpace(entries), "\n") {
		fields := strings.Fields(line)
		var proof tlog.RecordProof
		for _, text := range fields[2:] {
			var hash tlog.Hash
			copy(hash[:], must(hex.DecodeString(text)))
			proof = append(proof, hash)
		}
		index := must(strconv.ParseInt(fields[0], 10, 64))
		leaf := tlog.RecordHash(must(hex.DecodeString(fields[1])))
		if err := tlog.CheckRecord(proof, size, root, index, leaf); err != nil {
			log.Fatalf("entry %d: %v", index, err)
		}
		count++
	}
	fmt.Printf("%s: %d of %d entries checked\n", lines[0], count, size)
}
