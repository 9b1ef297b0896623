package threaded;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** What an idiom returns on a plain JVM. In {@link RefusedIdioms}, what the kit refuses. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Gives {
  String value();
}
