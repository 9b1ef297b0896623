package whitewater;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProtocolTest {
  private static final Map<String, Class<?>> TYPES =
      Map.of(
          "call", Protocol.Call.class,
          "hello", Protocol.About.class,
          "output", Protocol.Output.class,
          "tick", Protocol.TickAnswer.class);

  @Test
  void eachSampleIsWrittenAsItWasRead() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("../samples.jsonl"));
    assertFalse(lines.isEmpty());
    for (String line : lines) {
      JsonObject sample = JsonParser.parseString(line).getAsJsonObject();
      JsonElement value = sample.get("value");
      Object read = Adapter.JSON.fromJson(value, TYPES.get(sample.get("type").getAsString()));
      assertEquals(value, Adapter.JSON.toJsonTree(read));
    }
  }
}
