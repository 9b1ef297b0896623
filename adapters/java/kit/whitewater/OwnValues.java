package whitewater;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import whitewater.Protocol.OwnValue;

/** The values that a node has reported with {@link Node#own}. */
final class OwnValues {
  private Map<String, String> reported = Map.of();

  /** Those that have changed. A name that is left out has no value. */
  List<OwnValue> news(Map<String, ?> values) {
    if (values.isEmpty() && reported.isEmpty()) {
      return List.of();
    }
    Map<String, String> before = reported;
    reported = new TreeMap<>();
    before.keySet().forEach(name -> reported.put(name, ""));
    values.forEach((name, value) -> reported.put(name, Objects.toString(value, "")));
    return reported.entrySet().stream()
        .filter(own -> !own.getValue().equals(before.get(own.getKey())))
        .map(own -> new OwnValue(own.getKey(), own.getValue()))
        .toList();
  }
}
