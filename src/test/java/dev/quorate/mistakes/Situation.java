package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.local.api.rest.FaultInjector.Injection;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** An ensemble with data, and the resource of one setup. The ensemble can change its state. */
final class Situation implements AutoCloseable {

  private static final String DATA = "/data";

  private final Sandbox sandbox;
  private final EditSetup setup;
  private final Subject ensemble;
  private final Subject subject;

  private ObjectNode ensembleSpec;
  private ObjectNode spec;
  private State state = State.RUNNING;
  private Injection schedulingFault;

  Situation(Sandbox sandbox, EditSetup setup) {
    this.sandbox = sandbox;
    this.setup = setup;
    ensemble = new Subject(sandbox, Setup.CLUSTER, Sandbox.ENSEMBLE);
    subject = setup.isCluster() ? ensemble : new Subject(sandbox, setup.kind(), "orders");
    ensembleSpec = setup.ensembleSpec();
    spec = setup.firstSpec();
  }

  /** Creates the ensemble, but not yet a resource that uses it. */
  void startEnsemble() throws Exception {
    for (var prerequisite : setup.needs()) {
      prerequisite.provide(sandbox, ensembleSpec);
    }
    applyEnsemble(ensembleSpec);
    ensemble.awaitStatus(setup.isCluster() ? setup.ready() : List.of("Ready=True"));
    if (acceptsAnonymousClients()) {
      sandbox.clients().write(DATA);
    }
  }

  private boolean acceptsAnonymousClients() {
    return !setup.ensembleSpec().findValuesAsText("clients").contains("Required");
  }

  void start() throws Exception {
    startEnsemble();
    apply(spec);
    subject.awaitStatus(setup.ready());
  }

  Sandbox sandbox() {
    return sandbox;
  }

  /** Returns the resource under test. */
  Subject subject() {
    return subject;
  }

  /** Returns the spec of that resource, without the fields that cause the state. */
  ObjectNode spec() {
    return spec;
  }

  void apply(ObjectNode newSpec) {
    if (setup.isCluster()) {
      applyEnsemble(newSpec);
    } else {
      subject.apply(newSpec);
    }
    spec = newSpec;
  }

  void applyEnsemble(ObjectNode newSpec) {
    ensemble.apply(Specs.merge(newSpec, state.patch()));
    ensembleSpec = newSpec;
  }

  void enter(State next) {
    state = next;
    applyEnsemble(ensembleSpec);
    if (next == State.NO_QUORUM) {
      takeMajorityDown();
    }
    ensemble.awaitStatus(List.of(next.report()));
  }

  private void takeMajorityDown() {
    var pods = sandbox.client().pods();
    var voters = pods.withLabels(Labels.roleSelector(Sandbox.ENSEMBLE, Role.VOTER)).list();
    Set<String> majority =
        voters.getItems().stream()
            .map(pod -> pod.getMetadata().getName())
            .limit(voters.getItems().size() / 2 + 1)
            .collect(Collectors.toSet());
    schedulingFault =
        sandbox
            .platform()
            .local()
            .api()
            .faultInjector()
            .inject(
                request ->
                    "binding".equals(request.subresource())
                        && sandbox.namespace().equals(request.namespace())
                        && majority.contains(request.name()),
                new Fault.Reject(403, "Forbidden", "no node accepts this pod"));
    majority.forEach(name -> pods.withName(name).delete());
  }

  /** Returns to the running state, and waits until the status has the texts. */
  void resume(List<String> texts) throws Exception {
    endSchedulingFault();
    enter(State.RUNNING);
    subject.awaitStatus(texts);
    checkData();
  }

  void checkData() throws Exception {
    if (acceptsAnonymousClients()) {
      sandbox.clients().awaitAllData(DATA);
    }
  }

  private void endSchedulingFault() {
    if (schedulingFault != null) {
      schedulingFault.close();
    }
  }

  @Override
  public void close() {
    endSchedulingFault();
    sandbox.close();
  }
}
