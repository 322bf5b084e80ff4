import com.hivemq.extension.sdk.api.ExtensionMain;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartOutput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopOutput;

/** An extension of HiveMQ that only runs. */
public final class IdleExtension implements ExtensionMain {

  @Override
  public void extensionStart(ExtensionStartInput input, ExtensionStartOutput output) {}

  @Override
  public void extensionStop(ExtensionStopInput input, ExtensionStopOutput output) {}
}
