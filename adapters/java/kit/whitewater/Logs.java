package whitewater;

import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Gives what a library logs with SLF4J to the node that is running. An exception that it logs as an
 * error also goes to standard error, traced or not, because it may be a mistake of the adapter.
 * Each node prints it once. If it is a failed assertion, the node panics.
 */
public final class Logs implements SLF4JServiceProvider {
  static long errorCount;

  private static Host host;

  /** Called by SLF4J. */
  public Logs() {}

  static void install() {
    System.setProperty("slf4j.provider", Logs.class.getName());
    System.setProperty("slf4j.internal.verbosity", "WARN");
  }

  static void directTo(Host running) {
    host = running;
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name -> new NodeLogger();
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return new BasicMarkerFactory();
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return new NOPMDCAdapter();
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0.99";
  }

  @Override
  public void initialize() {}

  private static final class NodeLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return host != null && host.isVerbose();
    }

    @Override
    public boolean isWarnEnabled() {
      return isInfoEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
      return host != null && !host.scheduler.isStopped();
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level, Marker marker, String pattern, Object[] arguments, Throwable failure) {
      String text = MessageFormatter.basicArrayFormat(pattern, arguments);
      String line = text.strip().replaceAll("\\s+", " ");
      host.log(level + " " + line + (failure == null ? "" : ": " + failure));
      errorCount += level == Level.ERROR ? 1 : 0;
      if (failure != null && level == Level.ERROR) {
        host.loggedError = failure;
        if (failure instanceof AssertionError) {
          Printed.unlogged().println(line);
          host.crash(failure);
        } else if (host.printedErrors.add(pattern + failure.getClass())) {
          Printed.unlogged().println(line);
          failure.printStackTrace(Printed.unlogged());
        }
      }
    }
  }
}
