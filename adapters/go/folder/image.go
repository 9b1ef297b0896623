package folder

// An image is a whole folder as text, which Whitewater keeps as the node's disk.

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
)

const dataBytesMax = 1 << 20

var errTooLarge = errors.New("the node's files have more than 1 MB of data, and the kit copies them at each sync: make the library's files smaller")

type entry struct {
	Path     string `json:"path"`
	IsFolder bool   `json:"isFolder,omitempty"`
	LinkTo   string `json:"linkTo,omitempty"` // an earlier name of the same file
	Size     int64  `json:"size,omitempty"`
	Data     []byte `json:"data,omitempty"`
}

func imageOf(root *inode, entriesOf func(*inode) map[string]*inode, contentOf func(*inode) content) (string, error) {
	entries, paths, total := []entry{}, map[*inode]string{}, 0
	walk(root, "", entriesOf, func(path string, file *inode) {
		e := entry{Path: path, IsFolder: file.info.IsDir(), LinkTo: paths[file]}
		if !e.IsFolder && e.LinkTo == "" {
			c := contentOf(file)
			e.Size, e.Data, paths[file] = c.size, c.data, path
		}
		entries, total = append(entries, e), total+len(e.Data)
	})
	if total > dataBytesMax {
		return "", errTooLarge
	}
	image, err := json.Marshal(entries)
	return string(image), err
}

func restore(folder, image string) error {
	var entries []entry
	if image != "" {
		if err := json.Unmarshal([]byte(image), &entries); err != nil {
			return err
		}
	}
	for _, e := range entries {
		if err := e.create(folder); err != nil {
			return err
		}
	}
	return nil
}

func (e entry) create(folder string) error {
	path := filepath.Join(folder, e.Path)
	switch {
	case e.IsFolder:
		return os.Mkdir(path, 0o700)
	case e.LinkTo != "":
		return os.Link(filepath.Join(folder, e.LinkTo), path)
	}
	return errors.Join(os.WriteFile(path, e.Data, 0o600), os.Truncate(path, e.Size))
}
