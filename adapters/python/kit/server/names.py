"""The names of messages in traces and diagrams. They are guesses, so no check reads them."""

import re

NAMED_BYTES_MAX = 256
PATTERNS = [
    re.compile(pattern, re.ASCII)
    for pattern in (
        r"^((?:GET|POST|PUT|DELETE|PATCH) /[\w./-]{0,30})",
        r"^(HTTP/1\.\d \d{3})",
        r'"(?i:\w*type|method|kind|rpc)": ?"([\w.-]{1,40})"',
        # In any other format, such as pickle.
        r"(?i)((?:request_?vote|pre_?vote|append_?entr|install_?snapshot|heartbeat)[a-z_]{0,20})",
    )
]


def name_of(data: str, otherwise: str) -> str:
    for pattern in PATTERNS:
        if match := pattern.search(data, 0, NAMED_BYTES_MAX):
            return match[1]
    return otherwise
