import { warnings } from "../api/api";
import Diff from "../time/diff";
import { Dialog } from "../ui";
import { type Accepted, yamlOf } from "./replace";
import { withVersionOf } from "./versions";

/** What a save would do. It compares with the server's answer to a dry run, since the server ignores and adds some fields. */
export interface Review {
  before: string;
  after: string;
  warnings: string[];
}

export async function reviewOf({ response, replaced }: Accepted): Promise<Review> {
  return { before: replaced, after: withVersionOf(await yamlOf(response), replaced), warnings: warnings(response) };
}

interface Props {
  name: string;
  review: Review;
  busy: boolean;
  save: () => void;
  close: () => void;
}

export function ReviewDialog({ name, review, busy, save, close }: Props) {
  return (
    <Dialog title={`Save ${name}?`} onClose={close}>
      <div class="editor-wide">
        <p>The server accepts these changes.</p>
        {review.warnings.map((warning) => (
          <p key={warning} class="editor-warning">
            {warning}
          </p>
        ))}
        <Diff before={review.before} after={review.after} />
      </div>
      <div class="confirm-buttons">
        <button type="button" onClick={close}>
          Cancel
        </button>
        <button type="button" class="primary" aria-disabled={busy} onClick={() => busy || save()}>
          Save
        </button>
      </div>
    </Dialog>
  );
}
