package dev.usagetelemetry.java8;

import java.io.BufferedReader;
import java.io.StringReader;
import java.io.UnsupportedEncodingException;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.Collections;
import java.util.HexFormat;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Java 8 backports of newer methods for strings, patterns and encodings. */
public final class TextBackports {

  private TextBackports() {}

  @Backport(of = String.class)
  public static final class OfString {
    private OfString() {}

    @SuppressWarnings("AnnotateFormatMethod") // No source code calls this method.
    public static String formatted(String format, Object[] arguments) {
      return String.format(format, arguments);
    }

    public static boolean isBlank(String text) {
      return stripLeading(text).isEmpty();
    }

    public static String strip(String text) {
      return stripLeading(stripTrailing(text));
    }

    public static String stripLeading(String text) {
      var begin = 0;
      while (begin < text.length() && Character.isWhitespace(text.charAt(begin))) {
        begin++;
      }
      return text.substring(begin);
    }

    public static String stripTrailing(String text) {
      var end = text.length();
      while (end > 0 && Character.isWhitespace(text.charAt(end - 1))) {
        end--;
      }
      return text.substring(0, end);
    }

    public static Stream<String> lines(String text) {
      return new BufferedReader(new StringReader(text)).lines();
    }

    public static String repeat(String text, int times) {
      return String.join("", Collections.nCopies(times, text));
    }
  }

  @Backport(of = CharSequence.class)
  public static final class OfCharSequence {
    private OfCharSequence() {}

    public static boolean isEmpty(CharSequence text) {
      return text.length() == 0;
    }
  }

  @Backport(of = Matcher.class)
  public static final class OfMatcher {
    private OfMatcher() {}

    @SuppressWarnings("JdkObsolete") // Java 8's Matcher takes no StringBuilder.
    public static String replaceAll(Matcher matcher, Function<MatchResult, String> replacement) {
      var text = new StringBuffer();
      matcher.reset();
      while (matcher.find()) {
        matcher.appendReplacement(text, replacement.apply(matcher));
      }
      return matcher.appendTail(text).toString();
    }
  }

  @Backport(of = URLDecoder.class)
  public static final class OfURLDecoder {
    private OfURLDecoder() {}

    @SuppressWarnings("JdkObsolete") // Java 8 has only this method.
    public static String decode(String text, Charset charset) throws UnsupportedEncodingException {
      return URLDecoder.decode(text, charset.name());
    }
  }

  @Backport(of = HexFormat.class, as = Object.class)
  public static final class OfHexFormat {
    private OfHexFormat() {}

    /** Returns a dummy instance, since only the default hex format is supported. */
    public static Object of() {
      return OfHexFormat.class;
    }

    public static String formatHex(Object format, byte[] bytes) {
      var text = new StringBuilder();
      for (var each : bytes) {
        text.append(Character.forDigit((each >> 4) & 0xF, 16))
            .append(Character.forDigit(each & 0xF, 16));
      }
      return text.toString();
    }
  }
}
