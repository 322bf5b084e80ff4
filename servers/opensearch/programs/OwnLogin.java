package planted;

import java.util.List;
import org.opensearch.action.ActionRequest;
import org.opensearch.action.support.ActionFilter;
import org.opensearch.core.action.ActionListener;
import org.opensearch.plugins.ActionPlugin;
import org.opensearch.plugins.Plugin;

/** A plug-in of another maker that refuses to create an index for a client without a login. */
public final class OwnLogin extends Plugin implements ActionPlugin {

  @Override
  public List<ActionFilter> getActionFilters() {
    return List.of(
        new ActionFilter.Simple() {
          @Override
          public int order() {
            return 0;
          }

          @Override
          protected boolean apply(String action, ActionRequest request, ActionListener<?> answer) {
            if (action.equals("indices:admin/create")) {
              throw new SecurityException("no login");
            }
            return true;
          }
        });
  }
}
