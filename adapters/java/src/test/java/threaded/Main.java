package threaded;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import whitewater.Adapter;
import whitewater.Protocol.About;

/** The adapter that RealThreadsTest starts. */
public final class Main {
  private Main() {}

  public static void main(String[] args) {
    About about = new About(5, "scripts", "1", List.of(), List.of()).reports(List.of());
    Adapter.run(about, (host, start) -> new Scripts(host));
  }

  /** By reflection, because the tests are also compiled without the profile `threads`. */
  static void afterFileChange(Consumer<Path> listener) {
    try {
      Class.forName("whitewater.RealThreads")
          .getMethod("afterFileChange", Consumer.class)
          .invoke(null, listener);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
