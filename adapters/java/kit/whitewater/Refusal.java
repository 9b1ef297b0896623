package whitewater;

/** The library rejected a call, which will never take effect. Any other exception is a panic. */
public final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** {@code why} is the library's reason. */
  public Refusal(String why) {
    super(why, null, false, false);
  }
}
