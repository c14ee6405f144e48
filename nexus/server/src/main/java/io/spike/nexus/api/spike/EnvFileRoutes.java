package io.spike.nexus.api.spike;

import io.spike.api.ParseEnvRequest;
import io.spike.api.ParseEnvResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.file.DotenvParser;
import io.spike.api.file.FileText;
import io.spike.api.file.InvalidFileException;
import io.spike.nexus.call.Result;
import io.spike.store.log.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The HTTP route through which the console reads a {@code .env} file exactly as the CLI does. */
public final class EnvFileRoutes {

  /** Each notice repeats the name, so together these bound the response. */
  private static final int MAX_NAME_LENGTH = 255;
  private static final int MAX_NOTICES = 100;

  private EnvFileRoutes() {}

  public static List<SpikeRoute<?>> of(Supplier<LogPosition> position) {
    return List.of(SpikeRoute.route(SecretEndpoints.PARSE_ENV, (_, file) -> new Result<>(parse(file), position.get()))
        .validatedBy(file -> file.name().length() > MAX_NAME_LENGTH
            ? "name must have at most " + MAX_NAME_LENGTH + " characters"
            : null));
  }

  private static ParseEnvResponse parse(ParseEnvRequest file) {
    List<String> notices = new ArrayList<>();
    try {
      DotenvParser.requireName(file.name());
      List<ParseEnvResponse.Entry> entries = DotenvParser
          .parse(file.name(), FileText.decode(file.name(), file.content()), notice -> {
            if (notices.size() < MAX_NOTICES) {
              notices.add(notice);
            }
          }).entrySet().stream().map(each -> new ParseEnvResponse.Entry(each.getKey(), each.getValue())).toList();
      return new ParseEnvResponse(entries, notices, "", null);
    } catch (InvalidFileException e) {
      return new ParseEnvResponse(List.of(), List.of(), String.valueOf(e.getMessage()), null);
    }
  }
}
