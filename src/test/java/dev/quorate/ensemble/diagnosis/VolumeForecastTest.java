package dev.quorate.ensemble.diagnosis;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.diagnosis.sample.ServerReport;
import dev.quorate.ensemble.diagnosis.sample.VolumeForecast;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.VolumeStateBuilder;
import dev.quorate.zookeeper.fourletter.ConfReport;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a 10Gi volume is predicted to be full soon. */
class VolumeForecastTest {
  private static final String FULL = "java.io.IOException: No space left on device";

  private static ObservedState at(Instant time, String size, ObservedStates states) {
    return VolumeStateBuilder.of(Role.VOTER, states.at(time).build()).allProvisioned(size).build();
  }

  /** The first argument is the usage in MiB, in samples that are ten seconds apart. */
  @ParameterizedTest
  @CsvSource({
    "7100, false", "7200, true",
    "1000 1500, false", "1000 2000, true",
    "1000 1000 1300, false", "1000 1300 1600, true",
    "7000 7000 1000, false"
  })
  void forecastDependsOnUsageAndGrowthRate(String used, boolean filling) {
    var forecast = VolumeForecast.EMPTY;
    var time = NOW;
    for (var mebibytes : used.split(" ", -1)) {
      var settings = Map.of(ConfReport.DATA_SIZE, Long.toString(Long.parseLong(mebibytes) << 20));
      time = time.plusSeconds(10);
      forecast =
          forecast.next(
              at(time, "10Gi", ObservedStates.healthy(3)),
              Map.of(new MemberId(1), new ServerReport(MetricValues.NONE, Optional.of(settings))));
    }
    assertThat(forecast.fillingPvcs())
        .isEqualTo(filling ? Map.of("data-zk-0", 10L << 30) : Map.of());
  }

  /** The termination message stays on the pod while the container waits for its restart. */
  @Test
  void diskFullExitCountsOnlyUntilTheVolumeIsExpanded() {
    var ended =
        ObservedStates.healthy(3)
            .change(
                1,
                member ->
                    member.setCrashLooping(
                        new PodFacts.Exit(1, "Error", FULL, Optional.of(NOW)), 1));

    var full = VolumeForecast.EMPTY.next(at(NOW.plusSeconds(5), "10Gi", ended), Map.of());
    assertThat(full.fillingPvcs()).containsOnlyKeys("data-zk-0");
    assertThat(full.next(at(NOW.plusSeconds(15), "20Gi", ended), Map.of()).fillingPvcs()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/data is full, true",
    "/datalog is full, false",
    "/data is full /datalog is full, true"
  })
  void diskFullExitCountsOnlyForTheVolumesThatItNames(String report, boolean filling) {
    var exit = new PodFacts.Exit(1, "Error", FULL + "\nquorate: " + report, Optional.of(NOW));
    var ended = ObservedStates.healthy(3).change(1, member -> member.setCrashLooping(exit, 1));

    var forecast = VolumeForecast.EMPTY.next(at(NOW, "10Gi", ended), Map.of());

    assertThat(forecast.fillingPvcs().containsKey("data-zk-0")).isEqualTo(filling);
  }
}
