import type { OpenedRequest, RequestWarning } from "@custodian/client/vault";
import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { Checkbox } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";

interface WarningsProps {
  readonly request: OpenedRequest;
  readonly confirmed: readonly RequestWarning[];
  /** Whether the person has tried to agree. */
  readonly isChecked: boolean;
  readonly onChange: (confirmed: readonly RequestWarning[]) => void;
}

export function Warnings({ request, confirmed, isChecked, onChange }: WarningsProps): ReactNode {
  const t = useTexts().requestWarnings;
  return request.warnings.map((warning) => {
    const [title, meaning, confirmation] = t[warning];
    const isConfirmed = confirmed.includes(warning);
    const isMissing = isChecked && !isConfirmed;
    return (
      <Notice isLive={false} key={warning} tone="warning" title={title}>
        <div className="stack tight" data-missing={isMissing || undefined}>
          <p>{meaning}</p>
          <Checkbox
            isChecked={isConfirmed}
            onChange={(is) => onChange(is ? [...confirmed, warning] : confirmed.filter((one) => one !== warning))}
          >
            {confirmation}
          </Checkbox>
          {isMissing && <p className="missing">{t.tick}</p>}
        </div>
      </Notice>
    );
  });
}
